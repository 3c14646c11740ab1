// Detects copied homework rounds. Each attempt draws its own seed, and its answers fit no other, so a copy has the
// seed of its original. That holds also if some answers were changed.

import type { Seed } from '../../sim/model/types.ts'
import { groupBy } from '../../util/group-by.ts'

/** A whole class may hand in one attempt, and a few names are enough to show that. */
const COPIES_MAX = 10

/** Returns, for each attempt, the keys of some others with the same seed. */
export function findCopiedAttempts<Key>(seeds: ReadonlyMap<Key, Seed>): Map<Key, Key[]> {
  const bySeed = groupBy([...seeds], ([, seed]) => seed)
  const copiesOf = (key: Key, seed: Seed): Key[] =>
    (bySeed.get(seed) ?? [])
      .slice(0, COPIES_MAX + 1)
      .flatMap(([other]) => (other === key ? [] : [other]))
      .slice(0, COPIES_MAX)
  return new Map([...seeds].map(([key, seed]) => [key, copiesOf(key, seed)]))
}
