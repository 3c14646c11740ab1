// Lists the upcoming steps of a cluster's fault plans, and exports its past and upcoming faults as a plan.

import { stepId } from '#shared/chaos/plan-runner.ts'
import { PLAN_FORMAT } from '#shared/chaos/plan.ts'
import type { FaultPlan } from '#shared/chaos/plan.ts'
import type { PlannedFault, PlanStep } from '#shared/sim/model/plan.ts'
import type { SimMs } from '#shared/sim/model/types.ts'
import type { ActivePlan } from '#shared/wire/messages.ts'
import type { FaultSeen } from '../cluster/fault-effects.ts'

/** A step that has not run yet, with its id within its plan. `atMs` is relative to the start of the round. */
export interface StepToCome {
  step: PlanStep
  id: string
  atMs: SimMs
  plan: ActivePlan
}

/**
 * Most upcoming steps that are shown, edited and saved together, chosen to always fit in one plan. In a long round the
 * mission's plan repeats, so there can be many more.
 */
const UPCOMING_STEPS_MAX = 24
const titleLengthMax = 80

/** Returns whether the fault was started by step `id` of the plan. */
const isStep = (fault: FaultSeen, id: string, { name, fromMs }: ActivePlan): boolean =>
  fault.startedMs >= fromMs && fault.id === (name === '' ? id : `${name}.${id}`)

/** Returns the next steps that have not started, in time order. A step with a condition remains until it starts. */
export function toCome(
  begun: readonly ActivePlan[],
  faults: readonly FaultSeen[],
  nowMs: SimMs,
  endMs: SimMs,
): StepToCome[] {
  return begun
    .flatMap(plan =>
      plan.steps.flatMap((step, place): StepToCome[] => {
        const id = stepId(step, place)
        const atMs = plan.fromMs + step.atMs
        const waits = step.when !== undefined
        // A halt creates no fault. It has run once no fault that started before it is still active.
        const done =
          step.do === 'fault'
            ? faults.some(fault => isStep(fault, id, plan))
            : atMs <= nowMs && faults.every(fault => fault.endedMs !== null || fault.startedMs > atMs)
        return done || atMs >= endMs || (atMs <= nowMs && !waits) ? [] : [{ step, id, atMs, plan }]
      }),
    )
    .toSorted((a, b) => a.atMs - b.atMs)
    .slice(0, UPCOMING_STEPS_MAX)
}

/** Returns a fault's actual duration if it has ended, otherwise its planned one (null for until healed). */
function lastedMs({ startedMs, endedMs, endsAtMs }: FaultSeen): number | null {
  if (endedMs !== null) return Math.max(1, endedMs - startedMs)
  return endsAtMs === null ? null : endsAtMs - startedMs
}

/**
 * Builds a plan that reproduces a cluster's faults: the past ones with their resolved nodes, then the upcoming steps as
 * written. Steps get new ids, and conditions are updated to match.
 */
export function scriptOf(
  title: string,
  mission: string,
  faults: readonly FaultSeen[],
  begun: readonly ActivePlan[],
  nowMs: SimMs,
  endMs: SimMs,
): FaultPlan {
  const ran = faults.filter(fault => fault.startedMs <= nowMs)
  const coming = toCome(begun, ran, nowMs, endMs)
  const done = ran.map((fault, at): PlannedFault => ({
    do: 'fault',
    id: `s${at + 1}`,
    atMs: fault.startedMs,
    type: fault.type,
    params: fault.params,
    durationMs: lastedMs(fault),
  }))
  const nameOf = (id: string, plan: ActivePlan): string | null => {
    const before = ran.findIndex(fault => isStep(fault, id, plan))
    if (before >= 0) return done[before]?.id ?? null
    const at = coming.findIndex(one => one.id === id && one.plan === plan)
    return at < 0 ? null : `s${ran.length + at + 1}`
  }
  const planned = coming.flatMap(({ step, atMs, plan }, at): PlanStep[] => {
    const named = step.do === 'halt' ? { ...step, atMs } : { ...step, id: `s${ran.length + at + 1}`, atMs }
    if (step.when?.kind !== 'after') return [named]
    const fault = nameOf(step.when.fault, plan)
    // Omit a step that waits for one that will never run.
    return fault === null ? [] : [{ ...named, when: { ...step.when, fault } }]
  })
  const seed = begun.find(plan => plan.seed !== null)?.seed ?? null
  return {
    format: PLAN_FORMAT,
    title: title.slice(0, titleLengthMax),
    scenario: mission,
    seed,
    steps: [...done, ...planned],
  }
}

/** Returns the time until the last known end of a plan's faults. */
export function lengthMs(plan: Pick<FaultPlan, 'steps'>): number {
  return Math.max(0, ...plan.steps.map(step => step.atMs + (step.do === 'fault' ? (step.durationMs ?? 0) : 0)))
}

/** Returns a download name, e.g. `thursday-group-round-1.plan.json`. */
export function fileName(title: string, kind: 'plan' | 'session' = 'plan'): string {
  const slug = title
    .toLowerCase()
    .replaceAll(/[^\p{L}\p{N}]+/gu, '-')
    .replaceAll(/^-|-$/g, '')
  return `${slug === '' ? 'netsplit' : slug}.${kind}.json`
}
