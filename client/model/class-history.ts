// Arranges the history of a class for its home.

import type { LessonSummary } from '#shared/classroom/history.ts'
import type { PastVote } from '#shared/classroom/questions/question.ts'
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

/**
 * Returns the first mission after the latest taught one that the class has not been taught, or else the first that it
 * has skipped. A mission is taught by a lesson, or by several rounds on one day: earlier versions stored no lessons.
 * Rounds that do not count, such as a rehearsal with the trial student, teach nothing.
 */
export function nextInCourse(entries: readonly Topic[], past: readonly PastLesson[]): Topic | undefined {
  const taught = past.flatMap(({ lesson, rounds }) => {
    const missions = rounds.flatMap(({ mission, isUncounted }) => (isUncounted ? [] : mission)).toReversed()
    if (rounds.length > 0 && missions.length === 0) return []
    return lesson?.missionId ?? missions.filter((id, index) => missions.lastIndexOf(id) > index)
  })
  const latest = entries.findIndex(({ id }) => id === taught[0])
  return [...entries.slice(latest + 1), ...entries].find(({ id }) => !taught.includes(id))
}

/** Returns the indices of a round's clusters: the `featured` one, those with violations, and then the others. */
export function rankClusters({ clusters, summary }: PastRound, featured?: number): number[] {
  const rankOf = (index: number): number => {
    if (index === featured) return -2
    return summary?.unsafeClusters.includes(index) ? -1 : 0
  }
  return [...clusters.keys()].toSorted((a, b) => rankOf(a) - rankOf(b))
}
