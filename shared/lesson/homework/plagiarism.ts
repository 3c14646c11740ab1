// Detects copied homework rounds. Two people do not repeatedly act in the same millisecond, so a copy is detected even
// if some moves were changed. A copy with all its times shifted is not.

import type { HomeworkMove } from './play.ts'

/** Fewer equal times may be coincidence, and two attempts without moves are trivially alike. */
const SHARED_TIMES_MIN = 2

/** Returns, for each attempt, the keys of the others that share at least half of the shorter one's move times. */
export function findSimilarAttempts<Key>(attempts: ReadonlyMap<Key, readonly HomeworkMove[]>): Map<Key, Key[]> {
  const all = [...attempts].map(([key, moves]) => ({ key, times: new Set(moves.map(({ atMs }) => atMs)) }))
  const areAlike = (attempt: ReadonlySet<number>, other: ReadonlySet<number>): boolean =>
    [...attempt].filter(atMs => other.has(atMs)).length >=
    Math.max(SHARED_TIMES_MIN, Math.min(attempt.size, other.size) / 2)
  return new Map(
    all.map(attempt => [
      attempt.key,
      all.filter(other => other !== attempt && areAlike(attempt.times, other.times)).map(({ key }) => key),
    ]),
  )
}
