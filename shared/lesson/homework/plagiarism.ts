// Detects copied homework rounds. Two people do not repeatedly act in the same millisecond, so a copy is detected even
// if some moves were changed. A copy with all its times shifted is not.

import { groupByEach } from '../../util/group-by.ts'
import type { HomeworkMove } from './play.ts'

/** Fewer equal times may be coincidence, and two attempts without moves are trivially alike. */
const SHARED_TIMES_MIN = 2

/** A whole class may hand in one attempt, and a few names are enough to show that. */
const SIMILAR_MAX = 10

/** Returns, for each attempt, the keys of some others that share at least half of the shorter one's move times. */
export function findSimilarAttempts<Key>(attempts: ReadonlyMap<Key, readonly HomeworkMove[]>): Map<Key, Key[]> {
  const all = [...attempts].map(([key, moves]) => ({ key, times: new Set(moves.map(({ atMs }) => atMs)) }))
  const areAlike = (attempt: ReadonlySet<number>, other: ReadonlySet<number>): boolean =>
    [...attempt].filter(atMs => other.has(atMs)).length >=
    Math.max(SHARED_TIMES_MIN, Math.min(attempt.size, other.size) / 2)
  const byTime = groupByEach(all, ({ times }) => times)
  const findSimilar = (attempt: (typeof all)[number]): Key[] => {
    const compared = new Set([attempt])
    const similar: Key[] = []
    for (const atMs of attempt.times)
      for (const other of byTime.get(atMs) ?? []) {
        if (compared.has(other)) continue
        compared.add(other)
        if (areAlike(attempt.times, other.times) && similar.push(other.key) === SIMILAR_MAX) return similar
      }
    return similar
  }
  return new Map(all.map(attempt => [attempt.key, findSimilar(attempt)]))
}
