import type { Verb } from '../../../missions/logical-clocks/types.ts'
import type { NodeId } from '../../../sim/model/types.ts'

export const REQUESTS = 4
export const LANES = 3
/** The six pairs of requests, the earlier one first. */
export const PAIRS: readonly (readonly [first: number, second: number])[] = [
  [0, 1],
  [0, 2],
  [0, 3],
  [1, 2],
  [1, 3],
  [2, 3],
]

/**
 * The node in `lane` timestamps or applies a request, which is an index into `verbs`. A request's first event
 * timestamps it.
 */
interface HistoryEvent {
  lane: number
  request: number
}

/**
 * Four requests at three nodes, in the order in which they were timestamped, and their events in chronological order.
 */
export interface History {
  nodes: NodeId[]
  verbs: Verb[]
  events: HistoryEvent[]
}

/** A Lamport clock and a vector clock indexed by lane. */
export interface Stamp {
  clock: number
  vector: number[]
}

/** A timestamp as the student entered it, with null for an empty box. */
export interface WrittenStamp {
  clock: number | null
  vector: (number | null)[]
}

/** Returns true if any box of the vector is filled in. */
export const hasVector = ({ vector }: WrittenStamp): boolean => vector.some(count => count !== null)

/** Treats the empty boxes of a partly filled vector as 0. */
export const withZeros = (stamp: WrittenStamp): WrittenStamp =>
  hasVector(stamp) ? { ...stamp, vector: stamp.vector.map(count => count ?? 0) } : stamp

/** Returns the index of the event that timestamps a request. */
export const stampedAt = ({ events }: History, request: number): number =>
  events.findIndex(event => event.request === request)

/**
 * Computes each request's timestamp (Lamport, 1978; Fidge, 1988; Mattern, 1989). Counters start at 0, and both
 * timestamping and applying are events. Values in `overrides` replace the computed ones, and later timestamps build on
 * them.
 */
export function stampsOf({ nodes, events }: History, instead: readonly (WrittenStamp | null)[] = []): Stamp[] {
  const zero: Stamp = { clock: 0, vector: nodes.map(() => 0) }
  const latest = nodes.map(() => zero)
  const stamps: Stamp[] = []
  for (const { lane, request } of events) {
    const own = latest[lane] ?? zero
    const received = stamps[request]
    const written = received === undefined ? instead[request] : null
    const next = {
      clock: written?.clock ?? Math.max(own.clock, received?.clock ?? 0) + 1,
      vector: own.vector.map(
        (count, at) => written?.vector[at] ?? Math.max(count, received?.vector[at] ?? 0) + (at === lane ? 1 : 0),
      ),
    }
    latest[lane] = next
    stamps[request] ??= next
  }
  return stamps
}

const isBelow = (low: readonly number[], high: readonly number[]): boolean =>
  low.every((count, at) => count <= (high[at] ?? 0))

/** Returns, for each of `PAIRS`, whether neither vector dominates the other. */
export const concurrencyOf = (stamps: readonly Stamp[]): boolean[] =>
  PAIRS.map(pair => {
    const [first = [], second = []] = pair.map(request => stamps[request]?.vector)
    return !isBelow(first, second) && !isBelow(second, first)
  })
