// Arranges the history of a class for its home.

import { checksumOfLesson } from '#shared/classroom/history.ts'
import type { LessonSummary } from '#shared/classroom/history.ts'
import type { LessonPlan } from '#shared/classroom/lesson/plan.ts'
import type { PastVote } from '#shared/classroom/questions/question.ts'
import { missionIdsOf } from '#shared/lesson/plans/rounds.ts'
import type { Topic } from '#shared/lesson/topics.ts'
import type { ClassHistory, PastRound } from '#shared/wire/rounds.ts'

/** A lesson with its rounds and votes. Outside lessons, a day's consecutive rounds and its votes form a group. */
export interface PastLesson {
  lesson: LessonSummary | undefined
  /** Unix ms. Undefined for rounds that version 1.0 recorded. */
  atMs: number | undefined
  /** Oldest first. */
  rounds: PastRound[]
  votes: PastVote[]
}

const dayOf = (atMs: number | undefined): string => (atMs === undefined ? '' : new Date(atMs).toDateString())

/** Groups rounds and votes into lessons, latest first. Days are those of the browser's time zone. */
export function pastLessonsOf({ lessons, rounds, votes = [] }: ClassHistory): PastLesson[] {
  const groups = lessons.map((lesson): PastLesson => ({ lesson, atMs: lesson.beganMs, rounds: [], votes: [] }))
  for (const played of rounds) {
    const { round } = played
    const atMs = played.startedAtMs
    const group = groups.find(({ lesson, ...day }) =>
      lesson === undefined
        ? day.rounds.at(-1)?.round === round - 1 && dayOf(day.atMs) === dayOf(atMs)
        : round > lesson.earlierRounds && round <= lesson.earlierRounds + lesson.roundCount,
    )
    if (group === undefined) groups.push({ lesson: undefined, atMs, rounds: [played], votes: [] })
    else group.rounds.push(played)
  }
  for (const vote of votes) {
    const { lessonMs, atMs } = vote
    const group =
      groups.find(({ lesson }) => lesson?.beganMs === lessonMs) ??
      groups.find(
        ({ rounds: played }) => vote.topic.kind === 'story' && played.some(({ round }) => round === vote.round),
      ) ??
      groups.find(day => day.lesson === undefined && dayOf(day.atMs) === dayOf(atMs))
    if (group === undefined) groups.push({ lesson: undefined, atMs, rounds: [], votes: [vote] })
    else group.votes.push(vote)
  }
  const earlierRoundsOf = ({ lesson, rounds: [first], votes: [vote] }: PastLesson): number =>
    lesson?.earlierRounds ?? (first === undefined ? (vote?.round ?? 0) : first.round - 1)
  return groups
    .toSorted((a, b) => earlierRoundsOf(a) - earlierRoundsOf(b) || (a.atMs ?? 0) - (b.atMs ?? 0))
    .toReversed()
}

/** Returns the missions of the rounds that count. A rehearsal with the trial student, for one, teaches nothing. */
const countedMissionsOf = ({ rounds }: PastLesson): string[] =>
  rounds.flatMap(({ mission, isUncounted }) => (isUncounted ? [] : mission))

const wasTaught = (past: PastLesson): boolean => past.rounds.length === 0 || countedMissionsOf(past).length > 0

/** Returns the topics of a lesson. Several rounds on one day count as one, because earlier versions stored none. */
function taughtTopicsOf(past: PastLesson): string[] {
  const missions = countedMissionsOf(past)
  if (past.lesson === undefined) return missions.filter((id, index) => missions.lastIndexOf(id) > index)
  return wasTaught(past) ? [past.lesson.missionId, ...missions] : []
}

/**
 * Returns the first topic that the class has not been taught, from the furthest one of its latest lesson on, or else
 * the first that it has skipped. A single round since then teaches no topic, but can show that the course has gone on.
 */
export function nextInCourse(entries: readonly Topic[], past: readonly PastLesson[]): Topic | undefined {
  const taught = past.map(taughtTopicsOf)
  const latest = taught.findIndex(ids => ids.length > 0)
  const recent = [
    ...(taught[latest] ?? []),
    ...past.slice(0, latest < 0 ? undefined : latest).flatMap(countedMissionsOf),
  ]
  const furthest = entries.findLastIndex(({ id }) => recent.includes(id))
  return [...entries.slice(Math.max(0, furthest)), ...entries].find(({ id }) => !taught.flat().includes(id))
}

/** Returns the first of the `saved` lessons, which come newest first, that has not been taught as it now is. */
export function findPreparedLesson(saved: readonly LessonPlan[], past: readonly PastLesson[]): LessonPlan | undefined {
  const taught = past.filter(wasTaught).flatMap(({ lesson }) => lesson ?? [])
  const isVersionOf = (plan: LessonPlan, { title, missionId, checksum }: LessonSummary): boolean =>
    title === plan.title &&
    (checksum === undefined ? missionId === missionIdsOf(plan)[0] : checksum === checksumOfLesson(plan))
  return saved.find(plan => !taught.some(lesson => isVersionOf(plan, lesson)))
}

/** Returns the indices of a round's clusters: the `featured` one, those with violations, and then the others. */
export function rankClusters({ clusters, summary }: PastRound, featured?: number): number[] {
  const rankOf = (index: number): number => {
    if (index === featured) return -2
    return summary?.unsafeClusters.includes(index) ? -1 : 0
  }
  return [...clusters.keys()].toSorted((a, b) => rankOf(a) - rankOf(b))
}
