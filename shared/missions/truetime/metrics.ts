import type { NodeId } from '../../sim/model/types.ts'
import { defineMetric, medianLatency, metricMembersFromTotals, recoveryTime } from '../kit/checks.ts'
import type { TrueTimeTypes } from './state.ts'

interface PollCounts {
  polls: { [node: NodeId]: number }
  writers: NodeId[]
}

/** The most polls by any node that has committed a write, which is what a shorter poll interval costs. */
const polls = defineMetric<PollCounts, TrueTimeTypes>({
  unit: 'count',
  init: () => ({ polls: {}, writers: [] }),
  fold(counts, fact) {
    if (fact.kind !== 'acted') return
    const { node, action } = fact
    if (action.kind === 'poll') counts.polls[node] = (counts.polls[node] ?? 0) + 1
    if (action.kind === 'commit' && !counts.writers.includes(node)) counts.writers.push(node)
  },
  ...metricMembersFromTotals(
    (counts: PollCounts) => Object.fromEntries(counts.writers.map(node => [node, counts.polls[node] ?? 0])),
    byNode => Math.max(0, ...Object.values(byNode)),
  ),
})

const LATENCY_OBJECTIVE_MS = 25_000

export const metrics = {
  'write-time': medianLatency('committed', LATENCY_OBJECTIVE_MS),
  'read-time': medianLatency('value', LATENCY_OBJECTIVE_MS),
  polls,
  recovery: recoveryTime({ 90: 30_000, 100: 60_000 }),
}
