// Edits the steps that are still pending in a cluster's fault plans. The result is a single plan that replaces the
// running ones and contains no past steps.

import { stepId } from '#shared/chaos/plan-runner.ts'
import { PLAN_FORMAT } from '#shared/chaos/plan.ts'
import type { FaultPlan } from '#shared/chaos/plan.ts'
import type { PlannedFault, PlanStep } from '#shared/sim/model/plan.ts'
import type { SimMs } from '#shared/sim/model/types.ts'
import type { ActivePlan } from '#shared/wire/messages.ts'
import type { ObservedFault } from '../cluster/fault-effects.ts'
import { upcomingSteps } from './upcoming-steps.ts'
import type { UpcomingStep } from './upcoming-steps.ts'

/** A pending step. `atMs` is relative to the start of the round, and `key` is stable until the plans change. */
export interface PendingStep {
  key: string
  step: PlanStep
  /** The step's id within its plan. Replacement plans preserve it. */
  id: string
  atMs: SimMs
  /** The name of its plan. Conditions refer to steps of the same plan. */
  plan: string
}

/** How far an arrow key moves a step. */
const MOVE_MS = 1_000
/** How far an arrow key moves a step while Shift is held. */
export const MOVE_FAR_MS = 10_000

const keyOf = ({ plan, id, atMs }: UpcomingStep): string => `${plan.name} ${plan.fromMs} ${id} ${atMs}`

/** Returns the pending steps in time order. */
export const pendingSteps = (
  startedPlans: readonly ActivePlan[],
  faults: readonly ObservedFault[],
  nowMs: SimMs,
  endMs: SimMs,
): PendingStep[] =>
  upcomingSteps(startedPlans, faults, nowMs, endMs).map(item => ({
    key: keyOf(item),
    step: item.step,
    id: item.id,
    atMs: item.atMs,
    plan: item.plan.name,
  }))

const qualifyId = (plan: string, id: string): string => (plan === '' ? id : `${plan}.${id}`)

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
    { key: `added ${pending.length} ${atMs}`, step, id: 'added', atMs: Math.ceil(atMs), plan: 'added' },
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
