import type { Workload } from '../../sim/model/mission.ts'
import { nodeIn, nodesIn } from './state.ts'
import type { Lease } from './types.ts'

const CLIENTS_A_NODE = 9

/**
 * Many customers who come seldom, so that as many come to a slow cluster as to a quick one. Each worker has its first
 * at once. They wait for over four leases: two others come first, one may sleep, and a write may be lost.
 */
export const workload: Workload<Lease> = {
  clientCount: nodes => CLIENTS_A_NODE * nodes,
  thinkTimeMs: () => [280_000, 320_000],
  firstRequestByMs: client => (client % CLIENTS_A_NODE === 0 ? 5_000 : null),
  deadlineMs: 180_000,
  contactNodes: roles => nodesIn('worker', roles),
  operation: (_client, _n, _rng, _carried, _round, roles) => ({
    kind: 'add',
    needs: [nodeIn('lock', roles), nodeIn('file', roles)],
  }),
}
