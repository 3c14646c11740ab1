import type { Fact } from '../sim/model/facts.ts'
import type { Mission } from '../sim/model/scenario.ts'
import type { NodeId } from '../sim/model/types.ts'

/** The node that last acquired the lock. `isInCriticalSection` is true between its read and its write. */
export interface Holder {
  node: NodeId
  isAtWork: boolean
}

/** A tracker of a cluster's leaders and lock holder. */
export interface Leaders {
  /** Must be called with every fact of the run, in order. */
  onFact(fact: Fact): void
  /** Returns the current leaders. If there are several, the first counts as "the leader". */
  now(): readonly NodeId[]
  /** Returns the last node to acquire the lock, or null if there is none or the mission has no `locking`. */
  holder(): Holder | null
}

/**
 * Tracks the leaders and the lock holder with the mission's own folds over the facts. Always use this to find the
 * leader: a node's on-screen label is display text and depends on the locale. A mission without `leading` never has a
 * leader.
 */
export function watchLeaders({ leading, locking }: Pick<Mission, 'leading' | 'locking'>): Leaders {
  const led = leading?.init() ?? {}
  const locked = locking?.init() ?? {}
  return {
    onFact(fact) {
      leading?.fold(led, fact)
      locking?.fold(locked, fact)
    },
    now: () => leading?.leaders(led) ?? [],
    holder() {
      const node = locking?.holder(locked) ?? null
      return node === null ? null : { node, isAtWork: locking?.isInCriticalSection(locked) === true }
    },
  }
}

/** Returns the leader, or else the lock holder. */
export const foremost = (leaders: Leaders): NodeId | undefined => leaders.now()[0] ?? leaders.holder()?.node
