import type { Fact } from '../sim/model/facts.ts'
import type { Mission } from '../sim/model/mission.ts'
import type { NodeId } from '../sim/model/types.ts'

/** The node that last acquired the lock. `isInCriticalSection` is true between its read and its write. */
export interface LockHolder {
  node: NodeId
  isInCriticalSection: boolean
}

/** A tracker of a cluster's leaders and lock holder. */
export interface LeaderWatcher {
  /** Must be called with every fact of the run, in order. */
  onFact(fact: Fact): void
  /** Returns the current leaders. If there are several, the first counts as "the leader". */
  current(): readonly NodeId[]
  /** Returns the last node to acquire the lock, or null if there is none or the mission has no `locking`. */
  holder(): LockHolder | null
}

/**
 * Tracks the leaders and the lock holder with the mission's own folds over the facts. Always use this to find the
 * leader: a node's on-screen label is display text and depends on the locale. A mission without `leading` never has a
 * leader.
 */
export function watchLeaders({ leading, locking }: Pick<Mission, 'leading' | 'locking'>): LeaderWatcher {
  const leaderState = leading?.init() ?? {}
  const lockState = locking?.init() ?? {}
  return {
    onFact(fact) {
      leading?.fold(leaderState, fact)
      locking?.fold(lockState, fact)
    },
    current: () => leading?.leaders(leaderState) ?? [],
    holder() {
      const node = locking?.holder(lockState) ?? null
      return node === null ? null : { node, isInCriticalSection: locking?.isInCriticalSection(lockState) === true }
    },
  }
}

/** Returns the leader, or else the lock holder. */
export const leaderOrLockHolder = (leaders: LeaderWatcher): NodeId | undefined =>
  leaders.current()[0] ?? leaders.holder()?.node
