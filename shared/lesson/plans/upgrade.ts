// Up to version 3.0, a lesson chose one of a few fault plans for all of its rounds. Every lesson that is read from a
// file, a link, the browser or a class record passes through here, so that nothing else needs to know that.

import type { FaultChoice } from '../../chaos/fault-choice.ts'
import type { LessonMission, LessonPlan } from '../../classroom/lesson/plan.ts'
import { mapCues, roundsBefore } from './cues.ts'
import { onePartition, pausedLeader, storedPartitionsAndCrash } from './ready-faults.ts'

export const FAULTS_OF_WHOLE_LESSON = ['mission', 'partitions-and-crash', 'cut', 'leader-paused', 'none'] as const
type FaultsOfWholeLesson = (typeof FAULTS_OF_WHOLE_LESSON)[number]

type StoredLesson = LessonPlan & { mission: LessonMission & { faults?: FaultsOfWholeLesson } }

/** `earlierRounds` counts the lesson's rounds before this one, without practice. */
const CHOICES: Record<Exclude<FaultsOfWholeLesson, 'mission'>, (earlierRounds: number) => FaultChoice> = {
  'partitions-and-crash': earlierRounds => ({ plan: storedPartitionsAndCrash(earlierRounds) }),
  cut: () => ({ plan: onePartition }),
  'leader-paused': () => ({ plan: pausedLeader }),
  none: () => 'none',
}

/** Moves the faults of a whole lesson into its rounds. A lesson of a later version stays as it is. */
export function embedFaults({ mission: { faults = 'mission', ...mission }, ...rest }: StoredLesson): LessonPlan {
  const plan = { ...rest, mission }
  if (faults === 'mission') return plan
  return mapCues(plan, (cue, position) =>
    cue.kind === 'round' ? { faults: CHOICES[faults](roundsBefore(plan, position).length), ...cue } : cue,
  )
}
