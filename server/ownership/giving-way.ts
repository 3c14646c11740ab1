import { ofHeaviestNetwork } from '../infra/networks.ts'

/** A class that has a place on a full server. */
export interface Occupant {
  readonly network: string
  /** No page is open, and no round waits in memory for pages to come back. */
  readonly isIdle: boolean
  /** Somebody asked for it just now: a page that knocked and has no line yet, or a wall, which never has one. */
  readonly isAskedFor: boolean
  readonly hasPlayed: boolean
  /** How many are here now. */
  readonly students: number
}

/**
 * Which of these, the longest here first, leaves its place to a class of `network`; null when none has to.
 *
 * An idle class that nobody asks for goes first, since nobody notices. Else one of the network that has the most: if
 * that is the asker's own, or hardly larger, only one that is idle, or never played and has no students.
 */
export function whoGivesWay<T extends Occupant>(occupants: readonly T[], network: string): T | null {
  const leastUsedFirst = occupants.toSorted(
    (one, other) => one.students - other.students || Number(one.hasPlayed) - Number(other.hasPlayed),
  )
  const idle = leastUsedFirst.find(({ isIdle, isAskedFor }) => isIdle && !isAskedFor)
  if (idle !== undefined) return idle
  const largest = ofHeaviestNetwork(leastUsedFirst, () => 1)
  const isUnfair = largest.length > occupants.filter(one => one.network === network).length + 1
  return (
    largest.find(({ isIdle }) => isIdle) ??
    largest.find(({ hasPlayed, students }) => isUnfair || (!hasPlayed && students === 0)) ??
    null
  )
}
