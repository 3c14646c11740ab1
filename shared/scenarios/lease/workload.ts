import type { Workload } from '../../sim/model/scenario.ts'
import { nodeIn, nodesIn } from './state.ts'
import type { Lease } from './types.ts'

/** Customers go from worker to worker. They wait for three leases: two others come first, and one may sleep. */
export const workload: Workload<Lease> = {
  customers: nodes => 2 * nodes - 2,
  gapMs: () => [30_000, 50_000],
  deadlineMs: 120_000,
  seats: roles => nodesIn('worker', roles),
  redirectMs: 500,
  stickyPercent: 0,
  operation: (_customer, _n, _dice, _carried, _round, roles) => ({
    kind: 'add',
    needs: [nodeIn('lock', roles), nodeIn('file', roles)],
  }),
}
