// The clients of `lease`.

import type { Workload } from '../../sim/model/mission.ts'
import { fileServerId, INITIAL_COUNT, lockServiceId, nodesWithRole } from './state.ts'
import type { LeaseTypes } from './state.ts'

const CLIENTS_PER_NODE = 18
const EARLY_REQUEST_BY_MS = 5_000
const START_WINDOW_MS = 19_000

/** Each run of `CLIENTS_PER_NODE` clients first contacts the same worker. Returns a client's position in its run. */
const startOrderOf = (client: number): number => client % CLIENTS_PER_NODE
const startByMs = (order: number): number => EARLY_REQUEST_BY_MS + order * START_WINDOW_MS

/** Many clients with long think times, so that a slow cluster receives as many requests as a fast one. */
export const workload: Workload<LeaseTypes> = {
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
  operation: (_client, _n, _rng, _session, _timings, roles) => ({
    kind: 'increment',
    dependencies: [lockServiceId(roles), fileServerId(roles)],
  }),
  history: {
    model: 'counter',
    init: INITIAL_COUNT,
    call: () => ({ f: 'increment', key: null, arg: 1 }),
    response: (_operation, { count }) => ({ status: 'ok', result: count }),
  },
  guarantee: 'linearizable',
}
