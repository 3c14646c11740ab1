// Extracts the protocol's events from the facts of a run, for the invariants and the metrics.

import type { DeliveryEvent } from '../../invariants/causality/causal-delivery.ts'
import type { LamportEvent, VectorEvent } from '../../invariants/causality/clocks.ts'
import type { Extractor } from '../../invariants/common/extractors.ts'
import type { FactOf } from '../../sim/model/facts.ts'
import type { NodeId } from '../../sim/model/types.ts'
import { lamportClock, vectorClock } from './state.ts'
import type { LogicalClocksTypes, Timestamp } from './state.ts'

/**
 * The creation or the application of an operation. A client's session adds no edge to happened-before, because a node
 * has applied the client's previous operation before it creates the next one.
 */
interface ClockEvent {
  /** `A3` for the creation of the operation A3, and `A3@B` for its application at B. */
  name: string
  node: NodeId
  /** The id of the operation that the event applies, or null if it creates one. */
  applies: string | null
  timestamp: Timestamp
}

/** Returns the event that an action is, or null if it neither creates nor applies an operation. */
export function eventOf({ node, action, message }: FactOf<'acted', LogicalClocksTypes>): ClockEvent | null {
  if (action.kind === 'create-operation' && action.id !== undefined)
    return { name: action.id, node, applies: null, timestamp: action.timestamp }
  if (action.kind !== 'apply') return null
  // The third word of a message id, as in `A>B op A3 #1`, is the id of the operation.
  if (message === null) return null
  const start = message.indexOf(' op ') + ' op '.length
  const applies = message.slice(start, message.indexOf(' ', start))
  return { name: `${applies}@${node}`, node, applies, timestamp: action.timestamp }
}

const mapEvents = <E>(map: (event: ClockEvent) => E): Extractor<E, LogicalClocksTypes> => ({
  acted(fact) {
    const event = eventOf(fact)
    return event === null ? null : map(event)
  },
})

export const lamportEvents = mapEvents<LamportEvent>(({ name, node, applies, timestamp }) => ({
  name,
  node,
  after: applies === null ? [] : [applies],
  clock: lamportClock(timestamp),
}))

export const vectorEvents = mapEvents<VectorEvent>(({ name, node, applies, timestamp }) => ({
  name,
  node,
  after: applies === null ? [] : [applies],
  vector: vectorClock(timestamp),
}))

export const deliveryEvents = mapEvents<DeliveryEvent>(({ name, node, applies }) =>
  applies === null ? { change: 'made', operation: name, node } : { change: 'applied', operation: applies, node },
)
