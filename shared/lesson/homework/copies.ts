import type { Move } from './play.ts'

/**
 * Detects copied homework rounds. Two people do not repeatedly act in the same millisecond, so a copy is detected even
 * if some moves were changed. A copy with all its times shifted is not.
 */

/** Fewer equal times may be coincidence, and two attempts without moves are trivially alike. */
const SHARED_TIMES_MIN = 2

/** Returns, for each attempt, the keys of the others that share at least half of the shorter one's move times. */
export function copiesAmong<Key>(tries: ReadonlyMap<Key, readonly Move[]>): Map<Key, Key[]> {
  const all = [...tries].map(([key, moves]) => ({ key, times: new Set(moves.map(({ atMs }) => atMs)) }))
  const areAlike = (one: ReadonlySet<number>, other: ReadonlySet<number>): boolean =>
    [...one].filter(atMs => other.has(atMs)).length >= Math.max(SHARED_TIMES_MIN, Math.min(one.size, other.size) / 2)
  return new Map(
    all.map(one => [
      one.key,
      all.filter(other => other !== one && areAlike(one.times, other.times)).map(({ key }) => key),
    ]),
  )
}
