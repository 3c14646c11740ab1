import type { Fact } from '../sim/model/facts.ts'
import type { MissionModel } from '../sim/model/mission-model.ts'
import type { NodeId } from '../sim/model/types.ts'

/** The node that last acquired the lock. `isInCriticalSection` is true between its read and its write. */
export interface LockHolder {
  node: NodeId
  /**
   * The lock holder for a fault that starts at once. A plan can wait until `node` is at work, but for a third of the
   * time `node` has already released the lock, and a fault there would change nothing.
   */
  grantee: NodeId
  isInCriticalSection: boolean
  /** True between its check of the lease and the sending of its write. */
  hasCheckedLease: boolean
}

/** A tracker of a cluster's leaders and lock holder. */
export interface LeaderWatcher {
  /** Must be called with every fact of the run, in order. */
  onFact(fact: Fact): void
  /** Returns the current leaders. If there are several, the first counts as "the leader". */
  current(): readonly NodeId[]
  /** Returns the last node to acquire the lock, or null if there is none or the mission has no `lockTracker`. */
  holder(): LockHolder | null
}

/**
 * Tracks the leaders and the lock holder by passing each fact to the mission's `leaderTracker` and `lockTracker`.
 * Always use this to find the leader: a node's on-screen label is display text and depends on the locale. A mission
 * without `leaderTracker` never has a leader.
 */
export function watchLeaders({ faults: { leaderTracker, lockTracker } }: Pick<MissionModel, 'faults'>): LeaderWatcher {
  const leaderState = leaderTracker?.init() ?? {}
  const lockState = lockTracker?.init() ?? {}
  return {
    onFact(fact) {
      leaderTracker?.fold(leaderState, fact)
      lockTracker?.fold(lockState, fact)
    },
    current: () => leaderTracker?.leaders(leaderState) ?? [],
    holder() {
      const node = lockTracker?.holder(lockState) ?? null
      if (lockTracker === undefined || node === null) return null
      return {
        node,
        grantee: lockTracker.grantee(lockState) ?? node,
        isInCriticalSection: lockTracker.isInCriticalSection(lockState),
        hasCheckedLease: lockTracker.hasCheckedLease(lockState),
      }
    },
  }
}

/** Returns a function that takes every fact in order, and returns the nodes that began to act as the leader with it. */
export function watchNewLeaders(mission: Pick<MissionModel, 'faults'>): (fact: Fact) => NodeId[] {
  const leaders = watchLeaders(mission)
  return fact => {
    const before = [...leaders.current()]
    leaders.onFact(fact)
    return leaders.current().filter(node => !before.includes(node))
  }
}
