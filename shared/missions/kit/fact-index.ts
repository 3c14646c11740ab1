// Looks facts up by a key. A round's incidents grow with its length, so searching all its facts for each of them would
// take quadratic time.

import type { Fact } from '../../sim/model/facts.ts'
import type { FactNo } from '../../sim/model/types.ts'
import { getOrInsert, partitionPoint } from '../../util/collections.ts'

type Key = string | number | null | undefined

/** Returns the facts with a key, in order. With `end`, returns only those with a lower number. */
type FactLookup<Indexed> = <F extends Indexed>(facts: readonly F[], key: Key, end?: FactNo) => F[]

interface Index<Indexed> {
  factCount: number
  groups: Map<Key, Indexed[]>
}

/**
 * Returns a lookup by `keyOf`, which leaves a fact out by returning null or undefined. Each array is indexed once, and
 * may afterwards only grow. So pass a round's own array with `end`, and not a slice of it.
 */
export function indexFacts<Indexed extends Fact = Fact>(keyOf: (fact: Indexed) => Key): FactLookup<Indexed> {
  const indexes = new WeakMap<readonly Indexed[], Index<Indexed>>()
  return <F extends Indexed>(facts: readonly F[], key: Key, end?: FactNo): F[] => {
    const index = getOrInsert(indexes, facts, () => ({ factCount: 0, groups: new Map() }))
    for (const fact of facts.slice(index.factCount)) {
      const own = keyOf(fact) ?? null
      if (own !== null) getOrInsert(index.groups, own, () => []).push(fact)
    }
    index.factCount = facts.length
    // The group holds only members of `facts`.
    const group = (index.groups.get(key) ?? []) as F[]
    return group.slice(0, end === undefined ? end : partitionPoint(group, ({ n }) => n < end))
  }
}

/** Looks up the facts of a kind. */
export const factsOfKind = indexFacts(({ kind }) => kind)

/** Looks up the facts that are about a message or respond to it. */
export const factsOfMessage = indexFacts(fact => ('message' in fact ? fact.message : null))

/** Looks up the facts that are about a client's request or respond to it. */
export const factsOfRequest = indexFacts(fact => ('request' in fact ? fact.request : null))

/** Looks up the sendings on a link, by "A B". */
export const sentOnLink = indexFacts(fact => (fact.kind === 'sent' ? `${fact.node} ${fact.to}` : null))
