// The end of a lesson.

import type { ClassRecord } from '../../classroom/class-record.ts'
import type { LessonSummary } from '../../classroom/history.ts'
import { roundNumberOf } from '../../classroom/practice.ts'
import { earlierRoundsOf } from './cues.ts'

/** Returns the lessons of a class, oldest first. The one in progress is included once it has started a round. */
export function lessonsOf(record: ClassRecord): readonly LessonSummary[] {
  const { session, lessons = [] } = record
  if (session === undefined) return lessons
  const { ready, title, mission } = session.plan
  const roundNumber = roundNumberOf(record, record.round)
  const earlierRounds = earlierRoundsOf(session, roundNumber)
  const current = {
    ready,
    ...(title !== undefined && { title }),
    missionId: mission.missionId,
    beganMs: session.beganMs,
    earlierRounds,
    roundCount: roundNumber - earlierRounds,
  }
  return current.roundCount > 0 ? [...lessons, current] : lessons
}
