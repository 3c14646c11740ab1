import { ofHeaviestNetwork } from '../infra/networks.ts'

/** A class in memory, as the eviction policy of a full server sees it. */
export interface Occupant {
  readonly network: string
  /** Whether the class has no connections and no round in memory. */
  readonly isIdle: boolean
  /**
   * Whether the class was requested recently: by a browser that has yet to connect, or by the polling projector view.
   */
  readonly isRecentlyRequested: boolean
  readonly hasPlayed: boolean
  /** The number of connected students. */
  readonly students: number
}

/**
 * Chooses the class to evict to make room for a class from `network`, or returns null if none may be evicted.
 * `candidates` must be ordered by time in memory, longest first.
 *
 * An idle class without recent requests goes first, because nobody notices. Otherwise the victim comes from the network
 * with the most classes. If that network has at most one class more than the requester's, the victim must be idle, or
 * have no students and no rounds played.
 */
export function whoGivesWay<T extends Occupant>(occupants: readonly T[], network: string): T | null {
  const minUsedFirst = occupants.toSorted(
    (one, other) => one.students - other.students || Number(one.hasPlayed) - Number(other.hasPlayed),
  )
  const idle = minUsedFirst.find(({ isIdle, isRecentlyRequested }) => isIdle && !isRecentlyRequested)
  if (idle !== undefined) return idle
  const largest = ofHeaviestNetwork(minUsedFirst, () => 1)
  const isUnfair = largest.length > occupants.filter(one => one.network === network).length + 1
  return (
    largest.find(({ isIdle }) => isIdle) ??
    largest.find(({ hasPlayed, students }) => isUnfair || (!hasPlayed && students === 0)) ??
    null
  )
}
