// The share of its clients that a cluster served. Every result, report, metric and challenge counts it here.
//
// A request counts once it has ended, or once its client has waited for more than a minute. Without the second clause,
// a cluster would show 100% while patient clients starve. Younger requests do not count yet, because every round ends
// in the middle of some.

import type { Fact, FactOf } from './facts.ts'
import type { MissionTypes, RequestId, SimMs } from './types.ts'

/**
 * How long a client may wait before its request counts as not served. Most missions' clients time out after a minute or
 * sooner, so this holds the missions with more patient clients to the same standard. A later reply still counts.
 */
export const OVERDUE_AFTER_MS = 60_000

/** Counts of requests. The share served is `served / (ended + overdue)`. */
export type Availability = {
  /** Answered with a success, about which the client has not complained. */
  served: number
  /** Served, refused, timed out or unable to reach a node. */
  ended: number
  /** Still waiting after `OVERDUE_AFTER_MS`. Absent if there are none. Versions up to 2.0 did not count them. */
  overdue?: number
}

/** The running counts. They are plain JSON, so that they can be the state of a metric. */
export interface AvailabilityState {
  served: number
  ended: number
  waitingSinceMs: { [request: RequestId]: SimMs }
  /** The time of the latest fact. A round's last fact is its end. */
  nowMs: SimMs
}

export const createAvailabilityState = (): AvailabilityState => ({ served: 0, ended: 0, waitingSinceMs: {}, nowMs: 0 })

/** Updates `state` with a cluster's next fact, in constant time. `isServed` says whether a reply is a success. */
export function foldAvailability<S extends MissionTypes>(
  state: AvailabilityState,
  fact: Fact<S>,
  isServed: (fact: FactOf<'replied', S>) => boolean,
): void {
  state.nowMs = fact.atMs
  // A request that is redirected, or queued at a paused node, arrives more than once.
  if (fact.kind === 'asked' || fact.kind === 'requested') state.waitingSinceMs[fact.request] ??= fact.atMs
  if (fact.kind === 'replied' || fact.kind === 'expired' || fact.kind === 'unreachable') {
    delete state.waitingSinceMs[fact.request]
    state.ended++
  }
  if (fact.kind === 'replied' && isServed(fact)) state.served++
  if (fact.kind === 'complained' && fact.wasServed) state.served--
}

/** Returns the counts as of the latest fact. */
export function availabilityOf({ served, ended, waitingSinceMs, nowMs }: AvailabilityState): Availability {
  const overdue = Object.values(waitingSinceMs).filter(sinceMs => nowMs - sinceMs > OVERDUE_AFTER_MS).length
  return { served, ended, ...(overdue > 0 && { overdue }) }
}

/** Adds up the counts of several clusters or runs. */
export const sumAvailability = (all: readonly Availability[]): Availability =>
  all.reduce(
    (a, b) => {
      const overdue = (a.overdue ?? 0) + (b.overdue ?? 0)
      return { served: a.served + b.served, ended: a.ended + b.ended, ...(overdue > 0 && { overdue }) }
    },
    { served: 0, ended: 0 },
  )

/** Returns the number of requests of which the share served is a share. */
export const requestCountOf = ({ ended, overdue = 0 }: Availability): number => ended + overdue

/** Returns the share served in whole percent, or null if no request counts. It rounds down, so that 100 means all. */
export function percentServed(availability: Availability): number | null {
  const count = requestCountOf(availability)
  return count === 0 ? null : Math.floor((100 * availability.served) / count)
}
