// Each round of a lesson has its own mission and faults, and the cues around it are about that mission.

import type { FaultChoice } from '../../chaos/fault-choice.ts'
import type { CuePosition, LessonPlan, RoundCue, RunningLesson } from '../../classroom/lesson/plan.ts'
import { lacksMission } from '../topics.ts'
import { nextUnplayedRound, storedCueAt } from './cues.ts'

const roundsOf = ({ steps }: LessonPlan): RoundCue[] =>
  steps.flatMap(({ cues }) => cues.filter(cue => cue.kind === 'round'))

/**
 * Returns the stored round that a cue belongs to: for the rules the next one, and otherwise the latest one up to the
 * cue. Where there is none, the nearest on the other side.
 */
export function roundOfCue(plan: LessonPlan, position: CuePosition): RoundCue | undefined {
  const rounds = roundsOf(plan)
  const countSoFar = plan.steps
    .slice(0, position.step + 1)
    .flatMap(({ cues }, step) => (step === position.step ? cues.slice(0, position.cue + 1) : cues))
    .filter(({ kind }) => kind === 'round').length
  const [latest, next] = [rounds[countSoFar - 1], rounds[countSoFar]]
  return storedCueAt(plan, position)?.kind === 'rules' ? (next ?? latest) : (latest ?? next)
}

export const missionIdOfRound = ({ mission }: LessonPlan, round: Pick<RoundCue, 'missionId'> | undefined): string =>
  round?.missionId ?? mission.missionId

/** Returns the id of the topic that a cue is about. */
export const missionIdAt = (plan: LessonPlan, position: CuePosition): string =>
  missionIdOfRound(plan, roundOfCue(plan, position))

/** Returns the ids of a lesson's topics in the order of their first rounds. Without a round, only its default. */
export function missionIdsOf(plan: LessonPlan): [string, ...string[]] {
  const [first = plan.mission.missionId, ...later] = new Set(roundsOf(plan).map(round => missionIdOfRound(plan, round)))
  return [first, ...later]
}

/** Returns the topic of the round that a running lesson played last, or else its first topic. */
export const latestMissionIdOf = ({ plan, played }: RunningLesson): string =>
  missionIdAt(plan, played.at(-1) ?? { step: 0, cue: 0 })

/** Returns the mission of the round that a running lesson plays next, if any. */
export function nextMissionIdOf(running: RunningLesson): string | undefined {
  const next = nextUnplayedRound(running, running.at)
  return next && missionIdAt(running.plan, next)
}

/** Returns the topic of a lesson in which nobody plays a mission, or null for any other lesson. */
export function shortLessonTopicOf(plan: LessonPlan): string | null {
  const [first] = missionIdsOf(plan)
  return lacksMission(first) ? first : null
}

/** Returns the faults of the round that a running lesson is briefing, playing or reviewing. */
export const currentFaultsOf = ({ plan, at }: RunningLesson): FaultChoice => roundOfCue(plan, at)?.faults ?? 'mission'

/** Returns the round with other faults. The mission's are stored as no choice at all. */
export const withFaults = ({ faults: _before, ...round }: RoundCue, faults: FaultChoice): RoundCue =>
  faults === 'mission' ? round : { ...round, faults }
