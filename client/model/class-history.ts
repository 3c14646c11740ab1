// Arranges the history of a class for its home.

import type { LessonSummary } from '#shared/classroom/history.ts'
import type { ClassHistory, PastRound } from '#shared/wire/rounds.ts'

/** A lesson or, without `lesson`, the consecutive rounds of one day that belong to none. */
export interface PastLesson {
  lesson: LessonSummary | undefined
  /** Unix ms. Undefined for rounds that version 1.0 recorded. */
  atMs: number | undefined
  /** Oldest first. */
  rounds: PastRound[]
}

const dayOf = (atMs: number | undefined): string => (atMs === undefined ? '' : new Date(atMs).toDateString())

/** Groups rounds into lessons, latest first. Days are those of the browser's time zone. */
export function pastLessonsOf({ lessons, rounds }: ClassHistory): PastLesson[] {
  const groups = lessons.map((lesson): PastLesson => ({ lesson, atMs: lesson.beganMs, rounds: [] }))
  for (const played of rounds) {
    const { round } = played
    const atMs = played.summary?.endedAtMs ?? played.startedAtMs
    const group = groups.find(({ lesson, ...day }) =>
      lesson === undefined
        ? day.rounds.at(-1)?.round === round - 1 && dayOf(day.atMs) === dayOf(atMs)
        : round > lesson.earlierRounds && round <= lesson.earlierRounds + lesson.roundCount,
    )
    if (group === undefined) groups.push({ lesson: undefined, atMs, rounds: [played] })
    else group.rounds.push(played)
  }
  const earlierRoundsOf = (group: PastLesson): number =>
    group.lesson?.earlierRounds ?? (group.rounds[0]?.round ?? 1) - 1
  return groups.toSorted((a, b) => earlierRoundsOf(a) - earlierRoundsOf(b)).toReversed()
}
