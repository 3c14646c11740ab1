import type { Delivery } from '../../../invariants/causality/causal-delivery.ts'
import type { LamportEvent } from '../../../invariants/causality/clock-condition.ts'
import type { Replica } from '../../../invariants/replication/convergence.ts'
import type { Extractor } from '../../../invariants/common/extractors.ts'
import type { VectorEvent } from '../../../invariants/causality/vector-exactness.ts'
import type { FactOf } from '../../../sim/model/facts.ts'
import { statusOf } from '../state.ts'
import { ORDERS } from '../types.ts'
import type { Action, LogicalClocks, Reply, Stamp } from '../types.ts'

/**
 * The events that count: an operation is stamped, or applied. Each is a decision, in which its stamp is written, and
 * done at once: the node's book and clock are on its disk. Who stamps has applied what its customer brings along, so
 * that the order of events at each node says it all.
 */
interface Event {
  name: string
  node: string
  /** Null: it was made here. */
  applies: string | null
  stamp: Stamp
}

function eventOf(fact: FactOf<'acted'>): Event | null {
  const action = fact.action as Action
  if (action.kind === 'stamp')
    return {
      name: `${fact.node}${action.request}`,
      node: fact.node,
      applies: null,
      stamp: action.stamp as unknown as Stamp,
    }
  // A message is named by what it is about, here the operation.
  const applies = fact.message?.split(' ')[2]
  return action.kind !== 'apply' || applies === undefined
    ? null
    : { name: `${applies} at ${fact.node}`, node: fact.node, applies, stamp: action.stamp as unknown as Stamp }
}

let last: { fact: FactOf<'acted'>; event: Event | null } | null = null
/** `eventOf`, read once for all claims that look at a fact one after the other. */
function seenIn(fact: FactOf<'acted'>): Event | null {
  if (last?.fact !== fact) last = { fact, event: eventOf(fact) }
  return last.event
}

const shown = <E>(of: (event: Event) => E): Extractor<E> => ({
  acted: fact => {
    const event = seenIn(fact)
    return event === null ? null : of(event)
  },
})
const after = ({ applies }: Event): string[] => (applies === null ? [] : [applies])

export const clocks: Extractor<LamportEvent> = shown(event => ({
  name: event.name,
  node: event.node,
  after: after(event),
  clock: event.stamp[0],
}))
export const vectors: Extractor<VectorEvent> = shown(event => ({
  name: event.name,
  node: event.node,
  after: after(event),
  vector: event.stamp.slice(1),
}))
export const replyOf = (fact: { reply: object }): Reply => fact.reply as Reply

/** Operations made and applied. */
export const deliveries: Extractor<Delivery> = shown(({ name, node, applies }) =>
  applies === null
    ? { change: 'made', operation: name, node, after: [], held: false }
    : { change: 'applied', operation: applies, node },
)

/** The book that comes of a log. */
export const books: Extractor<Replica> = {
  stored(fact) {
    const { log } = fact.disk as LogicalClocks['disk']
    return {
      node: fact.node,
      updates: log.map(({ name }) => name),
      state: ORDERS.map(order => `${order} ${statusOf(log, order)}`).join(', '),
    }
  },
}
