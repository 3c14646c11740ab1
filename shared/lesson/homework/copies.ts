import type { Move } from './play.ts'

/**
 * Who handed in the same round. Two people do not press a key in the same millisecond again and again, so a copy shows
 * even where some moves were changed. One in which every time was moved does not.
 */

/** Fewer equal times than this may be chance, and two rounds without a move are alike for a good reason. */
const SHARED_LEAST = 2

/** For each try, by its key, the keys of the others that share at least half of the times of the shorter one. */
export function copiesAmong<Key>(tries: ReadonlyMap<Key, readonly Move[]>): Map<Key, Key[]> {
  const all = [...tries].map(([key, moves]) => ({ key, times: new Set(moves.map(({ atMs }) => atMs)) }))
  const areAlike = (one: ReadonlySet<number>, other: ReadonlySet<number>): boolean =>
    [...one].filter(atMs => other.has(atMs)).length >= Math.max(SHARED_LEAST, Math.min(one.size, other.size) / 2)
  return new Map(
    all.map(one => [
      one.key,
      all.filter(other => other !== one && areAlike(one.times, other.times)).map(({ key }) => key),
    ]),
  )
}
