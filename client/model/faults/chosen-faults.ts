// The faults that are chosen for a round: their name, their steps, and the plans that result from editing them.

import { planOfChoice, randomPlanOf } from '#shared/chaos/fault-choice.ts'
import type { FaultChoice } from '#shared/chaos/fault-choice.ts'
import type { Misfit, PlannedRound } from '#shared/chaos/fit-plan.ts'
import { stepId } from '#shared/chaos/plan-runner.ts'
import { PLAN_FORMAT } from '#shared/chaos/plan.ts'
import type { FaultPlan } from '#shared/chaos/plan.ts'
import { expandChosenPlan, isRandomPlan } from '#shared/chaos/repeat-plan.ts'
import { dependsOnLeader } from '#shared/chaos/selectors.ts'
import { describeFaultRefusal, faultTitle } from '#shared/describe/faults.ts'
import { describeOutage } from '#shared/describe/outage.ts'
import { faultRegistry } from '#shared/faults/index.ts'
import type { SuggestedFault } from '#shared/faults/suggested.ts'
import { nodeIds } from '#shared/sim/create-world.ts'
import type { MissionStep, PlanCondition, PlannedFault } from '#shared/sim/model/plan.ts'
import type { SimMs } from '#shared/sim/model/types.ts'
import { texts } from '#text/fault-list'

const RANDOM_SEED_MAX = 100_000

/** A round for which faults are chosen. `missionSteps` are those that it has under the mission's own plan. */
export interface FaultsRound extends PlannedRound {
  durationMs: SimMs
  missionSteps: readonly MissionStep[]
}

export type Timing = Pick<PlannedFault, 'atMs' | 'durationMs'>

/** Returns the name of a plan that comes with lessons, whose title is an id. Undefined for any other plan. */
const readyPlanName = ({ title }: FaultPlan): string | undefined =>
  Object.entries(texts.readyPlans).find(([id]) => id === title)?.[1]

export function nameOfChoice(choice: FaultChoice): string {
  if (typeof choice === 'string') return texts.sources[choice].name
  return 'outage' in choice ? describeOutage(choice.outage).title : (readyPlanName(choice.plan) ?? choice.plan.title)
}

/** Returns a new random plan within the mission's limits. */
export const createRandomPlan = ({ mission, nodes }: PlannedRound): FaultPlan =>
  randomPlanOf(mission, nodes, 1 + Math.floor(Math.random() * RANDOM_SEED_MAX))

/**
 * Returns the steps that a choice gives the round, as the plan that an edit starts from. Only a plan that somebody has
 * named keeps its title, because an edited outage or random plan is no longer one.
 */
export function editablePlanOf(choice: FaultChoice, round: FaultsRound): FaultPlan {
  const { mission, nodes, durationMs, missionSteps } = round
  const own = { format: PLAN_FORMAT, title: texts.ownTitle, missionId: mission.id } as const
  const plan = planOfChoice(choice)
  if (plan === null)
    return { ...own, seed: null, steps: missionSteps.map(({ jitterMs: _jitter, cues: _cues, ...step }) => step) }
  if (isRandomPlan(plan, mission, nodes)) {
    const steps = expandChosenPlan(plan, mission, nodes, durationMs).filter(({ atMs }) => atMs < durationMs)
    return { ...own, seed: plan.seed, steps }
  }
  return typeof choice === 'object' && 'plan' in choice && readyPlanName(plan) === undefined
    ? plan
    : { ...plan, ...own }
}

/** Returns what a fault must wait for, so that it hits the node that it is aimed at and not a substitute. */
function conditionOfAim({ type, params }: SuggestedFault, { mission, nodes }: PlannedRound): PlanCondition | undefined {
  if (Object.values(params).flat().includes('holder')) return { kind: 'holder-at-work' }
  const fault = faultRegistry[type]
  const hasLeader = mission.faults.leaderTracker !== undefined
  return hasLeader && fault && dependsOnLeader(fault, params, nodeIds(nodes)) ? { kind: 'leader', forMs: 0 } : undefined
}

/** Appends a fault, so that the other steps keep the ids that derive from their indices. */
export function withAddedFault(plan: FaultPlan, fault: SuggestedFault, timing: Timing, round: PlannedRound): FaultPlan {
  const taken = new Set(plan.steps.map(stepId))
  let count = 1
  while (taken.has(`added${count}`)) count++
  const when = conditionOfAim(fault, round)
  const { type, params } = fault
  const step: PlannedFault = { do: 'fault', id: `added${count}`, type, params, ...timing, ...(when && { when }) }
  return { ...plan, steps: [...plan.steps, step] }
}

export function withTiming(plan: FaultPlan, index: number, timing: Timing): FaultPlan {
  const step = plan.steps[index]
  return step?.do === 'fault' ? { ...plan, steps: plan.steps.with(index, { ...step, ...timing }) } : plan
}

export function describeMisfit(misfit: Misfit): string {
  if (misfit.code === 'too-long') return texts.misfit['too-long']
  const { step } = misfit
  const values = { fault: step.do === 'fault' ? faultTitle(step.type) : texts.halt, atMs: step.atMs }
  return misfit.code === 'refused'
    ? texts.misfit.refused({ ...values, why: describeFaultRefusal(misfit.refusal) })
    : texts.misfit[misfit.code](values)
}
