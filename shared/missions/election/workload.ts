// The clients of `election` in a run without a stage, and what all clients complain about. The clients of the stages
// are in adversary.ts.

import type { Anomaly, FinishedRequest } from '../../sim/model/clients.ts'

import type { Level } from '../../sim/model/types.ts'
import type { MissionWorkload } from '../../sim/model/workload.ts'
import type { ElectionTypes } from './state.ts'

/** The time between two scheduled requests at one node. */
const REQUEST_INTERVAL_MS = 40_000
/** A node's clients take turns. With two, each request reaches its deadline before that client's next one is due. */
const CLIENTS_PER_NODE = 2

/**
 * At L2 every node has clients of its own, which follow a schedule. Clients that move from node to node all end up
 * waiting at a partitioned leader, which leaves the other students without requests for a minute.
 */
const hasHomeClients = (level: Level): boolean => level === 'L2'

/** Returns a client's `n`-th operation. */
export const requestOf = (client: number, n: number) => ({ kind: 'request', id: (client + 1) * 1_000 + n }) as const

/** A client notices that its latest reply has an earlier term than another, or the same term but another sender. */
function findAnomaly(history: readonly FinishedRequest<ElectionTypes>[]): Anomaly<ElectionTypes> | null {
  const harmed = history.at(-1)
  if (!harmed?.reply) return null
  const { term } = harmed.reply
  const earlier = history.slice(0, -1).findLast(({ reply }) => reply !== null)
  if (!earlier?.reply) return null
  const values = { first: earlier.node, firstTerm: earlier.reply.term, second: harmed.node, term }
  const anomaly = { values, harmed, evidence: [earlier] }
  if (term < values.firstTerm) return { ...anomaly, code: 'earlierTerm', invariant: 'no-stale-serve' }
  // A client cannot tell a second leader from a follower that serves, which violates `leader-serves` instead.
  // Going back to the first of two nodes shows nothing new.
  const hasComplained = earlier.isHarmed && history.at(-3)?.node === harmed.node
  return term === values.firstTerm && earlier.node !== harmed.node && !hasComplained
    ? { ...anomaly, code: 'twoLeaders', invariant: 'election-safety' }
    : null
}

export const workload: MissionWorkload<ElectionTypes> = {
  clientCount: (nodes, level) => (hasHomeClients(level) ? CLIENTS_PER_NODE * nodes : Math.max(1, nodes - 2)),
  homeSeat: (client, nodes, level) => (hasHomeClients(level) ? client % nodes : null),
  schedule(client, nodes, level) {
    if (!hasHomeClients(level)) return null
    // The requests are spread evenly, so that they reach the leader one at a time.
    const firstAtMs = Math.round(((client + 1) * REQUEST_INTERVAL_MS) / nodes)
    return { firstAtMs, periodMs: CLIENTS_PER_NODE * REQUEST_INTERVAL_MS }
  },
  thinkTimeMs: () => [8_000, 16_000],
  // A request may have to wait for an election, and then for two students: one redirects it, and one serves it.
  deadlineMs: 60_000,
  operation: requestOf,
  findAnomaly,
  guarantee: { name: 'mutual exclusion', invariants: ['no-stale-serve'] },
}
