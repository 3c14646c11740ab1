// The clients of `latency-budget`, and what they complain about.

import type { Anomaly, FinishedRequest } from '../../sim/model/clients.ts'
import type { Level, Rng } from '../../sim/model/types.ts'
import type { MissionWorkload } from '../../sim/model/workload.ts'
import { handlesMessagesManually } from '../kit/defaults.ts'
import { CLIENT_DEADLINE_MS, LATENCY_BUDGET_MS, PAGE_PARTS } from './state.ts'
import type { ClusterPolicy, LatencyBudgetTypes } from './state.ts'

/** Returns the range of a client's rest between two pages. */
export const thinkTimeMs = (level: Level): [min: number, max: number] =>
  level === 'L3' ? [6_000, 12_000] : handlesMessagesManually(level) ? [12_000, 18_000] : [5_000, 9_000]

/** Returns a client's `n`-th request. */
export const drawPage = (client: number, n: number, rng: Rng, { hedgeDelayMs, giveUpDelayMs }: ClusterPolicy) =>
  ({ kind: 'page', page: rng.between('page', `${client} ${n}`, 10, 99), hedgeDelayMs, giveUpDelayMs }) as const

/** A client complains unless it gets its whole page. Only a gap that was not announced violates an invariant. */
function findAnomaly(history: readonly FinishedRequest<LatencyBudgetTypes>[]): Anomaly<LatencyBudgetTypes> | null {
  const harmed = history.at(-1)
  if (harmed === undefined) return null
  const { operation, reply, startedMs, endedMs } = harmed
  const waitedMs = endedMs - startedMs
  const { page } = operation
  const cost = { invariant: null, harmed, evidence: [] }
  if (reply === null)
    return waitedMs < CLIENT_DEADLINE_MS ? null : { ...cost, code: 'noReply', values: { page, waitedMs } }
  if (reply.missing === undefined) return null
  const values = { page, waitedMs, count: PAGE_PARTS.length - reply.missing.length }
  if (reply.kind === 'complete') return { ...cost, code: 'brokenPage', values, invariant: 'whole-means-whole' }
  return { ...cost, code: waitedMs < LATENCY_BUDGET_MS ? 'givenUpEarly' : 'waitedInVain', values }
}

export const workload: MissionWorkload<LatencyBudgetTypes> = {
  clientCount: (nodes, level) => (level === 'L3' ? 2 * nodes : nodes),
  thinkTimeMs,
  deadlineMs: CLIENT_DEADLINE_MS,
  operation: (client, n, rng, _session, policy) => drawPage(client, n, rng, policy),
  findAnomaly,
  // If a partial page counted as served, a node could reach full availability without fetching anything.
  outcome: ({ kind }) => (kind === 'complete' ? 'served' : 'refused'),
  // Pages never change, so no consistency model applies. What clients rely on is that a reply says what it lacks.
  guarantee: { name: 'graceful degradation', invariants: ['whole-means-whole'] },
}
