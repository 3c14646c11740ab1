// The end of a lesson. The class returns to the lobby without clusters, as it was before its first lesson, and only its
// history remains. Single rounds end in the same way. See docs/decisions/34-a-lesson-ends.md.

import type { ClassRecord } from '../../classroom/class-record.ts'
import type { HomeworkSuggestion } from '../../classroom/exercises.ts'
import { checksumOfLesson, HISTORY_LENGTH_MAX } from '../../classroom/history.ts'
import type { LessonSummary } from '../../classroom/history.ts'
import { roundNumberOf } from '../../classroom/practice.ts'
import { summariesOf } from '../../classroom/round-results.ts'
import { setupOfStage } from '../../classroom/stage-setup.ts'
import type { MissionsById } from '../../sim/model/missions-by-id.ts'
import { lacksMission } from '../topics.ts'
import { cuePositionsFrom, earlierRoundsOf, homeworkSheetIds } from './cues.ts'
import { latestMissionIdOf, missionIdsOf, shortLessonTopicOf } from './rounds.ts'

/** Returns whether an open class has anything that `endLesson` would end. */
export const isInProgress = ({ phase, session, clusters, shown, question }: ClassRecord): boolean =>
  phase !== 'closed' && (clusters.length > 0 || (session ?? shown ?? question) !== undefined)

/** Returns whether a class has met before, and has nothing in progress. */
export const isBetweenLessons = (record: ClassRecord): boolean =>
  !isInProgress(record) && (record.round > 0 || lessonsOf(record).length > 0)

/**
 * Returns the lessons of a class, oldest first. The one in progress extends to `lastRound`. It counts once it has a
 * round or has reached its last cue, so that a false start leaves no trace. Without a mission, a vote is enough.
 */
export function lessonsOf(record: ClassRecord, lastRound?: number): readonly LessonSummary[] {
  const { session, lessons = [] } = record
  if (session === undefined) return lessons
  const { ready, title } = session.plan
  const [missionId] = missionIdsOf(session.plan)
  const roundNumber = roundNumberOf(record, record.round)
  const earlierRounds = earlierRoundsOf(session, roundNumber)
  const roundCount = (lastRound ?? roundNumber) - earlierRounds
  const hasVoted = lacksMission(missionId) && record.pastVotes?.at(-1)?.lessonMs === session.beganMs
  if (roundCount <= 0 && !hasVoted && cuePositionsFrom(session, session.at, 1).length > 0) return lessons
  const current = { ready, missionId, beganMs: session.beganMs, earlierRounds, roundCount }
  const summary = title === undefined ? current : { ...current, title, checksum: checksumOfLesson(session.plan) }
  return [...lessons, summary].slice(-HISTORY_LENGTH_MAX)
}

/** Returns the homework that the running lesson suggests, or else the latest one. */
export const suggestedHomeworkOf = ({ session, suggestedHomework }: ClassRecord): HomeworkSuggestion | undefined =>
  session === undefined || shortLessonTopicOf(session.plan) !== null
    ? suggestedHomework
    : { mission: latestMissionIdOf(session), sheets: homeworkSheetIds(session) }

/** Ends the lesson, and discards the settings that it made. A round in progress continues as a single round. */
export function endLesson(missions: MissionsById, record: ClassRecord): ClassRecord {
  const {
    session,
    plan,
    outage,
    shown: _slide,
    isProjectorBlank: _blank,
    puzzleWins: _wins,
    challenge: _runs,
    ...rest
  } = record
  const lessons = lessonsOf(record)
  const isFalseStart = lessons.at(-1) === record.lessons?.at(-1)
  const suggestedHomework = isFalseStart ? undefined : suggestedHomeworkOf(record)
  const ended = {
    ...rest,
    lessons,
    ...(suggestedHomework && { suggestedHomework }),
    ...(session === undefined && plan && { plan, ...(outage && { outage }) }),
  }
  if (record.phase === 'round' || record.phase === 'closed') return ended
  // The next lesson has other clusters, so it must not be compared with these results and streaks.
  const { question: _question, results: _results, streaks: _streaks, setup, ...idle } = ended
  const mission = session && missions[setup.missionId]
  return {
    ...idle,
    phase: 'lobby',
    clusters: [],
    summaries: summariesOf(record),
    setup: mission === undefined ? setup : setupOfStage(mission, 'guided', setup.clusterSize),
  }
}
