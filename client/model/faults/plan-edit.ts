// Edits the steps that are still pending in a cluster's fault plans. The result is a single plan that replaces the
// running ones and contains no past steps.

import { stepId } from '#shared/chaos/plan-runner.ts'
import { PLAN_FORMAT } from '#shared/chaos/plan.ts'
import type { FaultPlan } from '#shared/chaos/plan.ts'
import type { PlannedFault, PlanStep } from '#shared/sim/model/plan.ts'
import type { SimMs } from '#shared/sim/model/types.ts'
import type { ActivePlan } from '#shared/wire/messages.ts'
import { isActiveAt } from '../cluster/observed-faults.ts'
import type { ObservedFault } from '../cluster/observed-faults.ts'

// Lists the upcoming steps of a cluster's fault plans, and exports its past and upcoming faults as a plan.

/** A pending step. `atMs` is relative to the start of the round, and `key` is stable until the plans change. */
export interface PendingStep {
  key: string
  step: PlanStep
  /** The step's id within its plan. Replacement plans preserve it. */
  id: string
  atMs: SimMs
  /** Conditions refer to steps of the same plan. */
  plan: Pick<ActivePlan, 'name' | 'fromMs'>
}

/**
 * Most upcoming steps that are shown, edited and saved together, chosen to always fit in one plan. In a long round the
 * mission's plan repeats, so there can be many more.
 */
const UPCOMING_STEPS_MAX = 24
const TITLE_LENGTH_MAX = 80
/** Stands in for the plan of a step that the instructor has added. */
const ADDED_PLAN = { name: 'added', fromMs: 0 }

const qualifyId = ({ name }: PendingStep['plan'], id: string): string => (name === '' ? id : `${name}.${id}`)

/** Returns whether the fault was started by step `id` of the plan. */
const startedByStep = (fault: ObservedFault, id: string, plan: PendingStep['plan']): boolean =>
  fault.startedMs >= plan.fromMs && fault.id === qualifyId(plan, id)

const wasPartitionedAt = (faults: readonly ObservedFault[], atMs: SimMs): boolean =>
  faults.some(fault => fault.type === 'partition' && isActiveAt(fault, atMs))

/**
 * Returns the next steps that have not started, in time order. A step with a condition remains until it starts, and so
 * does a partition that had to wait for the instructor's.
 */
export function pendingSteps(
  startedPlans: readonly ActivePlan[],
  faults: readonly ObservedFault[],
  nowMs: SimMs,
  endMs: SimMs,
): PendingStep[] {
  return startedPlans
    .flatMap(plan =>
      plan.steps.flatMap((step, index): PendingStep[] => {
        const id = stepId(step, index)
        const atMs = plan.fromMs + step.atMs
        const mayWait =
          step.when !== undefined ||
          (step.do === 'fault' && step.type === 'partition' && wasPartitionedAt(faults, atMs))
        // A halt creates no fault. It has run once no fault that started before it is still active.
        const hasRun =
          step.do === 'fault'
            ? faults.some(fault => startedByStep(fault, id, plan))
            : atMs <= nowMs && faults.every(fault => fault.endedMs !== null || fault.startedMs > atMs)
        const key = `${plan.name} ${plan.fromMs} ${id} ${atMs}`
        return hasRun || atMs >= endMs || (atMs <= nowMs && !mayWait) ? [] : [{ key, step, id, atMs, plan }]
      }),
    )
    .toSorted((a, b) => a.atMs - b.atMs)
    .slice(0, UPCOMING_STEPS_MAX)
}

/** Returns a fault's actual duration if it has ended, otherwise its planned one (null for until healed). */
function faultDurationMs({ startedMs, endedMs, endsAtMs }: ObservedFault): number | null {
  if (endedMs !== null) return Math.max(1, endedMs - startedMs)
  return endsAtMs === null ? null : endsAtMs - startedMs
}

/**
 * Builds a plan that reproduces a cluster's faults: the past ones with their resolved nodes, then the upcoming steps as
 * written. Steps get new ids, and conditions are updated to match.
 */
export function buildPlanFromRound(
  title: string,
  mission: string,
  faults: readonly ObservedFault[],
  startedPlans: readonly ActivePlan[],
  nowMs: SimMs,
  endMs: SimMs,
): FaultPlan {
  const startedFaults = faults.filter(fault => fault.startedMs <= nowMs)
  const upcoming = pendingSteps(startedPlans, startedFaults, nowMs, endMs)
  const pastSteps = startedFaults.map((fault, index): PlannedFault => ({
    do: 'fault',
    id: `s${index + 1}`,
    atMs: fault.startedMs,
    type: fault.type,
    params: fault.params,
    durationMs: faultDurationMs(fault),
  }))
  const newIdOf = (id: string, plan: PendingStep['plan']): string | null => {
    const pastIndex = startedFaults.findIndex(fault => startedByStep(fault, id, plan))
    if (pastIndex >= 0) return pastSteps[pastIndex]?.id ?? null
    const index = upcoming.findIndex(item => item.id === id && item.plan === plan)
    return index < 0 ? null : `s${startedFaults.length + index + 1}`
  }
  const planned = upcoming.flatMap(({ step, atMs, plan }, index): PlanStep[] => {
    const renamed =
      step.do === 'halt' ? { ...step, atMs } : { ...step, id: `s${startedFaults.length + index + 1}`, atMs }
    if (step.when?.kind !== 'after') return [renamed]
    const fault = newIdOf(step.when.fault, plan)
    // Omit a step that waits for one that will never run.
    return fault === null ? [] : [{ ...renamed, when: { ...step.when, fault } }]
  })
  const seed = startedPlans.find(plan => plan.seed !== null)?.seed ?? null
  return {
    format: PLAN_FORMAT,
    title: title.slice(0, TITLE_LENGTH_MAX),
    missionId: mission,
    seed,
    steps: [...pastSteps, ...planned],
  }
}

/** How far an arrow key moves a step. */
const MOVE_MS = 1_000
/** How far an arrow key moves a step while Shift is held. */
export const MOVE_FAR_MS = 10_000

/**
 * Drops steps whose fault has started since `sinceMs`, whether the original fault plan started it or an edited plan
 * that replaced it.
 */
export const dropStartedSteps = (
  pending: readonly PendingStep[],
  faults: readonly ObservedFault[],
  sinceMs: SimMs,
): PendingStep[] =>
  pending.filter(
    ({ step, id }) =>
      step.do === 'halt' ||
      !faults.some(fault => fault.startedMs >= sinceMs && (fault.id === id || `${fault.id}`.endsWith(`.${id}`))),
  )

/** Drops steps that have started or whose time has passed. A step with a condition remains past its time. */
export const dropStartedOrPastSteps = (
  pending: readonly PendingStep[],
  faults: readonly ObservedFault[],
  nowMs: SimMs,
  sinceMs: SimMs,
): PendingStep[] =>
  dropStartedSteps(pending, faults, sinceMs).filter(({ step, atMs }) => atMs > nowMs || step.when !== undefined)

/** Moves one step by `byMs`, to no earlier than now and no later than the round's last second. */
export const withStepMoved = (
  pending: readonly PendingStep[],
  key: string,
  byMs: number,
  nowMs: SimMs,
  endMs: SimMs,
): PendingStep[] =>
  pending
    .map(item =>
      item.key === key
        ? { ...item, atMs: Math.max(Math.ceil(nowMs), Math.min(endMs - MOVE_MS, item.atMs + byMs)) }
        : item,
    )
    .toSorted((a, b) => a.atMs - b.atMs)

export const withoutStep = (pending: readonly PendingStep[], key: string): PendingStep[] =>
  pending.filter(item => item.key !== key)

export const addStep = (pending: readonly PendingStep[], step: PlannedFault, atMs: SimMs): PendingStep[] =>
  [
    ...pending,
    { key: `added ${pending.length} ${atMs}`, step, id: 'added', atMs: Math.ceil(atMs), plan: ADDED_PLAN },
  ].toSorted((a, b) => a.atMs - b.atMs)

/** Returns `id`, with a numeric suffix if it is taken. */
function uniqueId(taken: readonly string[], id: string): string {
  for (let suffix = 2, candidate = id; ; candidate = `${id}-${suffix++}`)
    if (!taken.includes(candidate)) return candidate
}

/**
 * Builds a plan that starts at `fromMs`. Steps retain their ids unless these collide. An `after` condition is preserved
 * if its target is also pending. If the target has already started, the new plan cannot refer to it, so the condition
 * becomes a fixed time based on the target's known end.
 */
export function pendingStepsToPlan(
  title: string,
  pending: readonly PendingStep[],
  faults: readonly ObservedFault[],
  fromMs: SimMs,
): FaultPlan {
  const haltIds = pending.flatMap(({ step }, index) => (step.do === 'halt' ? [stepId(step, index)] : []))
  const renames: { old: string; id: string }[] = []
  for (const { id, plan } of pending)
    renames.push({ old: qualifyId(plan, id), id: uniqueId([...haltIds, ...renames.map(item => item.id)], id) })
  const steps = pending.map(({ step, atMs, plan }, index): PlanStep => {
    const inMs = Math.max(0, atMs - fromMs)
    const { when, ...unconditional } = step
    const base = unconditional.do === 'halt' ? unconditional : { ...unconditional, id: renames[index]?.id ?? '' }
    if (when?.kind !== 'after') return { ...base, atMs: inMs, ...(when === undefined ? {} : { when }) }
    const awaitedId = qualifyId(plan, when.fault)
    const pendingTarget = renames.find(item => item.old === awaitedId)
    if (pendingTarget !== undefined) return { ...base, atMs: inMs, when: { ...when, fault: pendingTarget.id } }
    const startedTarget = faults.findLast(fault => fault.id === awaitedId)
    const targetEndMs = startedTarget?.endedMs ?? startedTarget?.endsAtMs ?? null
    return { ...base, atMs: targetEndMs === null ? inMs : Math.max(inMs, Math.ceil(targetEndMs + when.ms - fromMs)) }
  })
  return { format: PLAN_FORMAT, title, missionId: null, seed: null, steps }
}
