import type { Verb } from '../../../missions/logical-clocks/state.ts'
import type { NodeId } from '../../../sim/model/types.ts'

export const REQUEST_COUNT = 4
export const LANE_COUNT = 3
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
export interface RequestHistory {
  nodes: NodeId[]
  verbs: Verb[]
  events: HistoryEvent[]
}

/** A Lamport clock and a vector clock indexed by lane. */
export interface LogicalTimestamp {
  clock: number
  vector: number[]
}

/** A timestamp as the student entered it, with null for an empty box. */
export interface EnteredTimestamp {
  clock: number | null
  vector: (number | null)[]
}

/** Returns true if any box of the vector is filled in. */
export const hasVector = ({ vector }: EnteredTimestamp): boolean => vector.some(count => count !== null)

/** Treats the empty boxes of a partly filled vector as 0. */
export const withZeros = (timestamp: EnteredTimestamp): EnteredTimestamp =>
  hasVector(timestamp) ? { ...timestamp, vector: timestamp.vector.map(count => count ?? 0) } : timestamp

/** Returns the index of the event that timestamps a request. */
export const creationIndexOf = ({ events }: RequestHistory, request: number): number =>
  events.findIndex(event => event.request === request)

/**
 * Computes each request's timestamp (Lamport, 1978; Fidge, 1988; Mattern, 1989). Counters start at 0, and both
 * timestamping and applying are events. Values in `overrides` replace the computed ones, and later timestamps build on
 * them.
 */
export function computeTimestamps(
  { nodes, events }: RequestHistory,
  overrides: readonly (EnteredTimestamp | null)[] = [],
): LogicalTimestamp[] {
  const zero: LogicalTimestamp = { clock: 0, vector: nodes.map(() => 0) }
  const latest = nodes.map(() => zero)
  const timestamps: LogicalTimestamp[] = []
  for (const { lane, request } of events) {
    const own = latest[lane] ?? zero
    const received = timestamps[request]
    const entered = received === undefined ? overrides[request] : null
    const next = {
      clock: entered?.clock ?? Math.max(own.clock, received?.clock ?? 0) + 1,
      vector: own.vector.map(
        (count, index) =>
          entered?.vector[index] ?? Math.max(count, received?.vector[index] ?? 0) + (index === lane ? 1 : 0),
      ),
    }
    latest[lane] = next
    timestamps[request] ??= next
  }
  return timestamps
}

const isDominatedBy = (low: readonly number[], high: readonly number[]): boolean =>
  low.every((count, index) => count <= (high[index] ?? 0))

/** Returns, for each of `PAIRS`, whether neither vector dominates the other. */
export const concurrentPairs = (timestamps: readonly LogicalTimestamp[]): boolean[] =>
  PAIRS.map(pair => {
    const [first = [], second = []] = pair.map(request => timestamps[request]?.vector)
    return !isDominatedBy(first, second) && !isDominatedBy(second, first)
  })
