import { filterHeaviestNetwork } from '../infra/networks.ts'

/** A class in memory, as the eviction policy of a full server sees it. */
export interface EvictionCandidate {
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
 * with the most classes. If that network has at most one class more than `network`, the victim must be idle, or have no
 * students and no rounds played.
 */
export function chooseClassToEvict<T extends EvictionCandidate>(candidates: readonly T[], network: string): T | null {
  const minUsedFirst = candidates.toSorted(
    (candidate, other) => candidate.students - other.students || Number(candidate.hasPlayed) - Number(other.hasPlayed),
  )
  const idle = minUsedFirst.find(({ isIdle, isRecentlyRequested }) => isIdle && !isRecentlyRequested)
  if (idle !== undefined) return idle
  const largest = filterHeaviestNetwork(minUsedFirst, () => 1)
  const isUnfair = largest.length > candidates.filter(candidate => candidate.network === network).length + 1
  return (
    largest.find(({ isIdle }) => isIdle) ??
    largest.find(({ hasPlayed, students }) => isUnfair || (!hasPlayed && students === 0)) ??
    null
  )
}
