// The clients of `logical-clocks`.

import type { Workload } from '../../sim/model/mission.ts'
import type { Json } from '../../sim/model/types.ts'
import { handlesMessagesManually } from '../kit/defaults.ts'
import { PURCHASE_ORDERS, VERBS } from './state.ts'
import type { ClientSession, LogicalClocksTypes } from './state.ts'

/** Recovers the type of a value from `sessionFrom`, which the engine stores as plain JSON. */
function parseSession(session: Json): ClientSession | null {
  if (typeof session !== 'object' || session === null || !('id' in session)) return null
  const { id, timestamp } = session
  return typeof id === 'string' && Array.isArray(timestamp) ? { id, timestamp: timestamp.map(Number) } : null
}

/** Every second client only asks for comparisons, so that questions keep coming while a partition blocks the others. */
const asksComparisons = (client: number): boolean => client % 2 === 1

/**
 * From help level L2 on, each node has its own client that asks for comparisons. As many clients go from node to node
 * and place a random operation on a random order. Below L2, two clients place operations and one asks.
 */
export const workload: Workload<LogicalClocksTypes> = {
  clientCount: (nodes, level) => (handlesMessagesManually(level) ? 3 : 2 * nodes),
  homeSeat: (client, _nodes, level) =>
    asksComparisons(client) && !handlesMessagesManually(level) ? client >> 1 : null,
  thinkTimeMs: level => (handlesMessagesManually(level) ? [18_000, 26_000] : [11_000, 17_000]),
  // The first operations come early, so that there is soon something to compare.
  firstRequestMs: client => (asksComparisons(client) ? null : [1_000, 7_000]),
  deadlineMs: 40_000,
  sessionFrom: reply =>
    reply.kind === 'placed' ? { id: reply.entry.id, timestamp: [...reply.entry.timestamp] } : null,
  operation(client, n, rng, session) {
    if (asksComparisons(client)) return { kind: 'compare' }
    const key = `${client} ${n}`
    return {
      kind: 'place',
      verb: VERBS[rng.between('verb', key, 0, VERBS.length - 1)] ?? 'create',
      order: PURCHASE_ORDERS[rng.between('order', key, 0, PURCHASE_ORDERS.length - 1)] ?? 1,
      session: parseSession(session),
    }
  },
  // A node replies to both kinds of request without waiting for a quorum.
  // A comparison is the only request that reads the order of operations.
  guarantee: { name: 'causal consistency', invariants: ['causal-delivery', 'right-answer'] },
}
