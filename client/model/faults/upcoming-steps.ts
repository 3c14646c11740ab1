// Lists the upcoming steps of a cluster's fault plans, and exports its past and upcoming faults as a plan.

import { stepId } from '#shared/chaos/plan-runner.ts'
import { PLAN_FORMAT } from '#shared/chaos/plan.ts'
import type { FaultPlan } from '#shared/chaos/plan.ts'
import type { PlannedFault, PlanStep } from '#shared/sim/model/plan.ts'
import type { SimMs } from '#shared/sim/model/types.ts'
import type { ActivePlan } from '#shared/wire/messages.ts'
import type { ObservedFault } from '../cluster/fault-effects.ts'

/** A step that has not run yet, with its id within its plan. `atMs` is relative to the start of the round. */
export interface UpcomingStep {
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
const TITLE_LENGTH_MAX = 80

/** Returns whether the fault was started by step `id` of the plan. */
const startedByStep = (fault: ObservedFault, id: string, { name, fromMs }: ActivePlan): boolean =>
  fault.startedMs >= fromMs && fault.id === (name === '' ? id : `${name}.${id}`)

/** Returns the next steps that have not started, in time order. A step with a condition remains until it starts. */
export function upcomingSteps(
  startedPlans: readonly ActivePlan[],
  faults: readonly ObservedFault[],
  nowMs: SimMs,
  endMs: SimMs,
): UpcomingStep[] {
  return startedPlans
    .flatMap(plan =>
      plan.steps.flatMap((step, index): UpcomingStep[] => {
        const id = stepId(step, index)
        const atMs = plan.fromMs + step.atMs
        const hasCondition = step.when !== undefined
        // A halt creates no fault. It has run once no fault that started before it is still active.
        const hasRun =
          step.do === 'fault'
            ? faults.some(fault => startedByStep(fault, id, plan))
            : atMs <= nowMs && faults.every(fault => fault.endedMs !== null || fault.startedMs > atMs)
        return hasRun || atMs >= endMs || (atMs <= nowMs && !hasCondition) ? [] : [{ step, id, atMs, plan }]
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
  const upcoming = upcomingSteps(startedPlans, startedFaults, nowMs, endMs)
  const pastSteps = startedFaults.map((fault, index): PlannedFault => ({
    do: 'fault',
    id: `s${index + 1}`,
    atMs: fault.startedMs,
    type: fault.type,
    params: fault.params,
    durationMs: faultDurationMs(fault),
  }))
  const newIdOf = (id: string, plan: ActivePlan): string | null => {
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

/** Returns a download name, e.g. `thursday-group-round-1.plan.json`. */
export function planFileName(title: string, kind: 'plan' | 'lesson' = 'plan'): string {
  const slug = title
    .toLowerCase()
    .replaceAll(/[^\p{L}\p{N}]+/gu, '-')
    .replaceAll(/^-|-$/g, '')
  return `${slug === '' ? 'netsplit' : slug}.${kind}.json`
}
