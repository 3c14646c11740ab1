import { missions } from '#platform'
import { expandChosenPlan } from '#shared/chaos/repeat-plan.ts'
import { CUSTOM_PLAN_PREFIX } from '#shared/chaos/manual-faults.ts'
import { validatePlan } from '#shared/chaos/validate-plan.ts'
import type { ClassRecord, RoundRecord } from '#shared/classroom/class-record.ts'
import { NO_FAULT_PLAN } from '../../round/cluster/planned-inputs.ts'
import type { InitialFaultPlan } from '../../round/cluster/planned-inputs.ts'
import type { Rejection } from '#shared/wire/rejection.ts'
import { stepsOfClassRound } from '#shared/classroom/stage-setup.ts'
import { nodeCountOf } from '#shared/sim/create-world.ts'

/**
 * Returns the fault plan that runs throughout a round: none, the class's custom plan or the mission's. It depends only
 * on the class record, so a restored round runs the same plan.
 */
export function initialPlanOf(playing: RoundRecord): InitialFaultPlan {
  const { chaos, plan, setup, durationMs, round, roundNumber = round } = playing
  const mission = missions[setup.missionId]
  if (!chaos || mission === undefined) return NO_FAULT_PLAN
  return plan === undefined
    ? { steps: stepsOfClassRound(mission, setup, roundNumber, durationMs), name: '', seed: null }
    : {
        steps: expandChosenPlan(plan, mission, nodeCountOf(mission, setup.clusterSize), durationMs),
        name: CUSTOM_PLAN_PREFIX,
        seed: plan.seed,
      }
}

/**
 * Returns the reason why the class's custom plan does not fit the round's settings, or null if it fits or there is
 * none.
 */
export function validateCustomPlan({ plan, setup }: ClassRecord): Rejection | null {
  const mission = missions[setup.missionId]
  const problem =
    plan === undefined || mission === undefined
      ? null
      : validatePlan(missions, plan, {
          mission,
          nodes: nodeCountOf(mission, setup.clusterSize),
          position: setup.position ?? null,
        })
  return problem === null ? null : { code: 'unfit-plan', error: problem }
}
