import { texts } from '#text/fault-list'
import { findOutage } from '../outages/index.ts'
import type { Outage } from '../outages/index.ts'
import { fail } from '../sim/model/assert.ts'
import type { MissionModel } from '../sim/model/mission-model.ts'
import type { Seed } from '../sim/model/types.ts'
import { PLAN_FORMAT } from './plan.ts'
import type { FaultPlan } from './plan.ts'
import { randomStepsForLap } from './repeat-plan.ts'

/**
 * The faults of a single round, a lesson's round or a cluster of bots: the mission's plan, none but those by hand, a
 * real outage, or any other plan. A random plan is one whose steps equal those of its seed.
 */
export type FaultChoice = 'mission' | 'none' | { outage: string } | { plan: FaultPlan }

/** Returns the id of the outage that a choice names, if any. */
export const outageIdOf = (choice: FaultChoice | 'random' | undefined): string | undefined =>
  typeof choice === 'object' && 'outage' in choice ? choice.outage : undefined

/** Returns the outage that a choice names, if it is a known one. */
export function outageOfChoice(choice: FaultChoice | 'random'): Outage | undefined {
  const id = outageIdOf(choice)
  return id === undefined ? undefined : findOutage(id)
}

const EMPTY_PLAN: FaultPlan = { format: PLAN_FORMAT, title: 'No faults', missionId: null, seed: null, steps: [] }

/** Returns the plan that replaces the mission's, or null if the mission's runs. Throws for an unknown outage. */
export function planOfChoice(choice: FaultChoice): FaultPlan | null {
  if (choice === 'mission') return null
  if (choice === 'none') return EMPTY_PLAN
  return 'plan' in choice ? choice.plan : (findOutage(choice.outage)?.plan ?? fail(`no outage ${choice.outage}`))
}

/** Returns the random plan of a seed, within the mission's limits. */
export function randomPlanOf(mission: MissionModel, nodes: number, seed: Seed): FaultPlan {
  const steps = randomStepsForLap(mission, seed, nodes)
  return { format: PLAN_FORMAT, title: texts.randomTitle({ seed }), missionId: mission.id, seed, steps }
}
