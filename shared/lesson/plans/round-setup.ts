// Turns the rounds of a lesson into the set-ups that a class plays, and finds those that it cannot play.

import { planOfChoice } from '../../chaos/fault-choice.ts'
import type { FaultChoice } from '../../chaos/fault-choice.ts'
import { validatePlan } from '../../chaos/validate-plan.ts'
import { configureRound, createClassRecord } from '../../classroom/class-phases.ts'
import type { RoundSetup } from '../../classroom/class-record.ts'
import { fitClusterSize } from '../../classroom/cluster-size.ts'
import type { UnplayableSetting } from '../../classroom/errors.ts'
import type { CuePosition, LessonPlan, RoundCue } from '../../classroom/lesson/plan.ts'
import { setupOfStage } from '../../classroom/stage-setup.ts'
import { nodeCountOf } from '../../sim/create-world.ts'
import type { Mission } from '../../sim/model/mission.ts'
import { findMission } from '../../sim/model/missions-by-id.ts'
import type { MissionsById } from '../../sim/model/missions-by-id.ts'
import { cuePositionsOf, roundCueAt, stageOfCue } from './cues.ts'
import { fitFaultsToSize } from './ready-faults.ts'
import { missionIdOfRound } from './rounds.ts'

/** What a round takes over from the class, unless it names its own. */
type ClassSetup = Pick<RoundSetup, 'missionId' | 'clusterSize' | 'chosen'>

const choosesParameters = ({ steps }: LessonPlan): boolean =>
  steps.some(({ cues }) => cues.some(cue => cue.kind === 'round' && cue.chosen !== undefined))

/**
 * Returns a round's set-up: the settings of its stage, unless the round names others. The default cluster size is the
 * class's, or the closest one that the round allows. The class keeps its parameters while the mission and the size
 * stay, unless the lesson chooses any: those of one round must not pass on to the next.
 */
export function setupOfRound(
  mission: Mission,
  plan: LessonPlan,
  round: Partial<RoundCue>,
  before: ClassSetup,
): RoundSetup {
  const { level } = plan.mission
  const { position, clusterSize = fitClusterSize(mission, position, before.clusterSize) } = round
  const preset = setupOfStage(mission, stageOfCue(round) === 'guided' ? 'guided' : 'unguided', clusterSize)
  const isSameCluster = before.missionId === mission.id && before.clusterSize === clusterSize
  return {
    ...preset,
    level: level === undefined || level === 'L3' ? preset.level : level,
    minutes: round.minutes ?? preset.minutes,
    clusterSize,
    position,
    chosen: round.chosen ?? { ...(isSameCluster && !choosesParameters(plan) && before.chosen) },
  }
}

/** Returns the faults with which a round is played. */
export const faultsOfRound = (
  { faults = 'mission', isPractice }: Partial<RoundCue>,
  { clusterSize }: Pick<RoundSetup, 'clusterSize'>,
): FaultChoice => (isPractice === true ? 'none' : fitFaultsToSize(faults, clusterSize))

function findUnplayableSetting(
  missions: MissionsById,
  mission: Mission,
  setup: RoundSetup,
  faults: FaultChoice,
): UnplayableSetting | null {
  const configured = configureRound(missions, createClassRecord(mission, ''), setup)
  if (!configured.ok) {
    const { code } = configured.reason
    if (code === 'position-not-found') return 'position'
    return code === 'parameter-not-found' || code === 'parameter-out-of-range' ? 'parameters' : 'nodes'
  }
  const plan = planOfChoice(faults)
  if (plan === null) return null
  const waitsInVain =
    mission.faults.leaderTracker === undefined && plan.steps.some(({ when }) => when?.kind === 'leader')
  const target = { mission, nodes: nodeCountOf(mission, setup.clusterSize), position: setup.position ?? null }
  return waitsInVain || validatePlan(missions, plan, target) !== null ? 'faults' : null
}

export interface ScheduledRound {
  at: CuePosition
  setup: RoundSetup
  /** The cluster size before this round. Another one changes the seats. */
  sizeBefore: number
  /** The setting that the round's mission refuses, if any. */
  unplayable: UnplayableSetting | null
}

/** Returns the rounds as a class with this set-up would play them, in order, except those whose mission is missing. */
export function scheduleRounds(missions: MissionsById, plan: LessonPlan, classSetup: ClassSetup): ScheduledRound[] {
  const planned: ScheduledRound[] = []
  for (const at of cuePositionsOf(plan)) {
    const round = roundCueAt(plan, at)
    const mission = round && findMission(missions, missionIdOfRound(plan, round))
    if (round === undefined || mission === undefined) continue
    const before = planned.at(-1)?.setup ?? classSetup
    const setup = setupOfRound(mission, plan, round, before)
    const unplayable = findUnplayableSetting(missions, mission, setup, faultsOfRound(round, setup))
    planned.push({ at, setup, sizeBefore: before.clusterSize, unplayable })
  }
  return planned
}
