// The clients of `lease` in a run without a stage, and what clients complain about. The clients of the stages are in
// adversary.ts.

import type { Anomaly, FinishedRequest } from '../../sim/model/clients.ts'
import type { Roles } from '../../sim/model/types.ts'
import type { MissionWorkload } from '../../sim/model/workload.ts'
import { fileServerId, INITIAL_COUNT, lockServiceId, nodesWithRole } from './state.ts'
import type { LeaseTypes, Operation } from './state.ts'

type History = readonly FinishedRequest<LeaseTypes>[]

const CLIENTS_PER_NODE = 18
const EARLY_REQUEST_BY_MS = 5_000
const START_WINDOW_MS = 19_000

/** Each run of `CLIENTS_PER_NODE` clients first contacts the same worker. Returns a client's position in its run. */
const startOrderOf = (client: number): number => client % CLIENTS_PER_NODE
const startByMs = (order: number): number => EARLY_REQUEST_BY_MS + order * START_WINDOW_MS

export const incrementOperation = (roles: Roles | undefined): Operation => ({
  kind: 'increment',
  dependencies: [lockServiceId(roles), fileServerId(roles)],
})

/** Returns the reply to a client's latest confirmed increment, together with that request. */
export function latestIncrement(history: History) {
  const request = history.findLast(({ reply }) => reply?.kind === 'incremented')
  return request?.reply?.kind === 'incremented' ? { ...request.reply, request } : undefined
}

/**
 * A count that was stored can fall only after a stale write. A low count from a cache proves no particular violation,
 * because the worker's lease may have ended, or have overlapped another.
 */
function findFallenCount(history: History): Anomaly<LeaseTypes> | null {
  const read = history.at(-1)
  const confirmed = latestIncrement(history)
  if (read?.reply?.kind !== 'count' || confirmed === undefined || read.reply.count >= confirmed.count) return null
  const isCached = read.operation.kind === 'get-count' && read.operation.via === read.node
  const values = {
    worker: confirmed.request.node,
    confirmed: confirmed.count,
    file: read.node,
    count: read.reply.count,
  }
  if (isCached) return { code: 'countFell', values, invariant: null, harmed: read, evidence: [confirmed.request] }
  return {
    code: 'countFell',
    values,
    invariant: confirmed.token === null ? null : 'fencing-monotonic',
    harmed: confirmed.request,
    evidence: [read],
  }
}

/** Two holders do not prove a violation of `one-holder`, because the older one may have miscounted its lease. */
function findTwoHolders(history: History): Anomaly<LeaseTypes> | null {
  const [first, second] = history.slice(-2)
  if (first?.reply?.kind !== 'holder' || second?.reply?.kind !== 'holder') return null
  if (second.reply.token >= first.reply.token || second.reply.node === first.reply.node) return null
  return {
    code: 'twoHolders',
    values: { lock: first.node, newer: first.reply.node, older: second.node },
    invariant: null,
    harmed: second,
    evidence: [first],
  }
}

/** Many clients with long think times, so that a slow cluster receives as many requests as a fast one. */
export const workload: MissionWorkload<LeaseTypes> = {
  clientCount: nodes => CLIENTS_PER_NODE * nodes,
  // The wide range spreads out the clients that one batch has served together.
  thinkTimeMs: () => [200_000, 400_000],
  // A worker's first client starts at once, and the others in consecutive windows, so that it is never idle for long.
  firstRequestMs(client) {
    const order = startOrderOf(client)
    return [order === 0 ? 1_000 : startByMs(order - 1), startByMs(order)]
  },
  // More than four leases: two other workers may come first, one holder may pause, and a write may be lost.
  deadlineMs: 180_000,
  contactNodes: roles => nodesWithRole('worker', roles),
  operation: (_client, _n, _rng, _session, _timings, roles) => incrementOperation(roles),
  findAnomaly: history => findFallenCount(history) ?? findTwoHolders(history),
  history: {
    model: 'counter',
    init: INITIAL_COUNT,
    includes: ({ kind }) => kind === 'increment',
    call: () => ({ f: 'increment', key: null, arg: 1 }),
    response: (_operation, reply) => ({ status: 'ok', result: 'count' in reply ? reply.count : undefined }),
  },
  guarantee: 'linearizable',
}
