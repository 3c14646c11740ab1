// The clients of `latency-budget`.

import type { Workload } from '../../sim/model/mission.ts'
import { handlesMessagesManually } from '../kit/defaults.ts'
import { CLIENT_DEADLINE_MS } from './state.ts'
import type { LatencyBudgetTypes } from './state.ts'

export const workload: Workload<LatencyBudgetTypes> = {
  clientCount: (nodes, level) => (level === 'L3' ? 2 * nodes : nodes),
  thinkTimeMs: level =>
    level === 'L3' ? [6_000, 12_000] : handlesMessagesManually(level) ? [12_000, 18_000] : [8_000, 14_000],
  deadlineMs: CLIENT_DEADLINE_MS,
  operation: (client, n, rng, _session, { hedgeDelayMs, giveUpDelayMs }) => ({
    kind: 'page',
    page: rng.between('page', `${client} ${n}`, 10, 99),
    hedgeDelayMs,
    giveUpDelayMs,
  }),
  // If a partial page counted as served, a node could reach full availability without fetching anything.
  outcome: ({ kind }) => (kind === 'complete' ? 'served' : 'refused'),
  // Pages never change, so no consistency model applies. What clients rely on is that a reply says what it lacks.
  guarantee: { name: 'graceful degradation', invariants: ['whole-means-whole'] },
}
