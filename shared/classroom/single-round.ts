// An instructor's changes to the next round. They keep its faults and its other settings in agreement, and leave a
// class that is being briefed in its briefing.

import type { FaultChoice } from '../chaos/fault-choice.ts'
import { fitPlan } from '../chaos/fit-plan.ts'
import type { PlannedRound } from '../chaos/fit-plan.ts'
import { isRandomPlan, randomStepsForLap } from '../chaos/repeat-plan.ts'
import { findOutage } from '../outages/index.ts'
import { nodeCountOf, seatCountOf } from '../sim/create-world.ts'
import { findMission } from '../sim/model/missions-by-id.ts'
import type { MissionsById } from '../sim/model/missions-by-id.ts'
import { chooseFaults, faultChoiceOf } from './class-faults.ts'
import { configureRound, startBriefing } from './class-phases.ts'
import { acceptChange, rejectChange } from './class-record.ts'
import type { ClassChange, ClassRecord, RoundSetup } from './class-record.ts'
import { setupOfStage } from './stage-setup.ts'

function plannedRoundOf(missions: MissionsById, setup: RoundSetup): PlannedRound | undefined {
  const mission = findMission(missions, setup.missionId)
  return mission && { mission, nodes: nodeCountOf(mission, setup.clusterSize), position: setup.position }
}

/**
 * Carries a choice over to other settings. A random plan is drawn again from its seed, and an outage needs its own
 * mission and size. What does not fit gives way to the mission's plan.
 */
function refitChoice(choice: FaultChoice, before: PlannedRound | undefined, after: PlannedRound): FaultChoice {
  if (typeof choice === 'string') return choice
  const { mission, nodes, position } = after
  if ('outage' in choice) {
    const outage = findOutage(choice.outage)
    return outage?.missionId === mission.id && outage.nodes === nodes && position === undefined ? choice : 'mission'
  }
  const { plan } = choice
  if (plan.seed !== null && before !== undefined && isRandomPlan(plan, before.mission, before.nodes))
    return { plan: { ...plan, missionId: mission.id, steps: randomStepsForLap(mission, plan.seed, nodes) } }
  const fitted = fitPlan(plan, after)
  return fitted.ok ? { plan: fitted.plan } : 'mission'
}

/** Like `configureRound`, and fits the faults to the new settings. A lesson chooses its own at each briefing. */
export function changeSetup(missions: MissionsById, record: ClassRecord, setup: RoundSetup): ClassChange {
  const change = configureRound(missions, record, setup)
  const after = plannedRoundOf(missions, setup)
  if (!change.ok || after === undefined || record.session !== undefined) return change
  return chooseFaults(change.record, refitChoice(faultChoiceOf(record), plannedRoundOf(missions, record.setup), after))
}

/** Sets an outage's mission, size, parameters and faults. The stage and the length stay if the mission does. */
export function chooseOutage(missions: MissionsById, record: ClassRecord, id: string): ClassChange {
  const outage = findOutage(id)
  const mission = outage && findMission(missions, outage.missionId)
  if (outage?.isForClass !== true || mission === undefined) return rejectChange({ code: 'content-not-found' })
  const clusterSize = seatCountOf(mission, outage.nodes)
  const isSameStart = record.setup.missionId === mission.id && record.setup.position === undefined
  const base = isSameStart ? record.setup : setupOfStage(mission, 'guided', clusterSize)
  const change = configureRound(missions, record, { ...base, clusterSize, chosen: outage.chosen })
  return change.ok ? chooseFaults(change.record, { outage: id }) : change
}

/**
 * Takes a class that `change` has returned to the lobby back to its briefing. The students keep their seats unless the
 * round needs others. A lesson then stays in the lobby, because its next press fits its faults to the new size.
 */
export function resumeBriefing(
  missions: MissionsById,
  before: ClassRecord,
  change: ClassChange,
  connected: readonly string[],
): ClassChange {
  if (!change.ok || before.phase !== 'briefing') return change
  const { setup, session } = change.record
  if (setup.clusterSize === before.setup.clusterSize && setup.position === before.setup.position)
    return acceptChange({ ...change.record, phase: 'briefing' })
  return session === undefined ? startBriefing(missions, change.record, connected) : change
}
