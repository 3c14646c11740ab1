// Tracks the page latencies of a whole cluster, for the p99 metric and the histogram. Each change of policy starts a
// new sample, so that students see the effect of the current policy alone. A request that ends without a complete page
// counts with the client's whole deadline. Otherwise giving up early would be the best way to a low p99.

import type { Fact } from '../../sim/model/facts.ts'
import { createHistogram, percentileMs, recordDuration } from '../../sim/model/histogram.ts'
import type { NodeId, RequestId } from '../../sim/model/types.ts'
import { LATENCY_BUDGET_MS, CLIENT_DEADLINE_MS, GETS_PER_PAGE_MAX, UNTUNED_POLICY } from './state.ts'
import type { LatencyBudgetTypes, ClusterPolicy } from './state.ts'

/** The range of latencies that one column of the histogram covers. */
export const HISTOGRAM_COLUMN_MS = 2_000
export const HISTOGRAM_COLUMN_COUNT = CLIENT_DEADLINE_MS / HISTOGRAM_COLUMN_MS
/** The number of latest pages that are kept as latency samples. Five of them are then slower than the p99. */
export const SAMPLES_MAX = 500
/** With fewer pages than this, the p99 is simply the maximum. */
export const P99_SAMPLES_MIN = 100
/**
 * A policy under which fewer pages than this were measured was only a step on the way to another, and is left out of
 * the history.
 */
const HISTORY_SAMPLES_MIN = 30
const HISTORY_LENGTH_MAX = 6

export type LatencyDistribution = {
  pageCount: number
  /** The number of pages in each column of the histogram. */
  columns: number[]
  p50Ms: number
  p99Ms: number
  /** The number of requests that got no complete page within the budget. */
  missCount: number
}

type PolicyResult = { policy: ClusterPolicy; pageCount: number; p99Ms: number }

export type LatencySummary = {
  /** Null until a request has finished under the current policy. */
  current: LatencyDistribution | null
  /** The distribution under the newest policy in `history`, or null if there is none. */
  previous: LatencyDistribution | null
  /** Earlier policies, newest first. */
  history: PolicyResult[]
  /** The number of GETs in each node's queue. A node that is not listed has none. */
  queueLengths: { [node: NodeId]: number }
  /** The GETs sent and the pages requested under the current policy. */
  load: { getCount: number; pageCount: number }
}

export interface LatencyTracker extends Omit<LatencySummary, 'current'> {
  policy: ClusterPolicy
  /** Each client's pending request, if it arrived under the current policy. */
  pending: { [client: string]: RequestId }
  /** Latencies in ms, oldest first. */
  samples: number[]
}

export const createLatencyTracker = (): LatencyTracker => ({
  policy: UNTUNED_POLICY,
  pending: {},
  samples: [],
  previous: null,
  history: [],
  queueLengths: {},
  load: { getCount: 0, pageCount: 0 },
})

function distributionOf(samples: readonly number[]): LatencyDistribution | null {
  const histogram = createHistogram()
  const columns = Array.from({ length: HISTOGRAM_COLUMN_COUNT }, () => 0)
  for (const latencyMs of samples) {
    const column = Math.max(0, Math.ceil(latencyMs / HISTOGRAM_COLUMN_MS) - 1)
    columns[column] = (columns[column] ?? 0) + 1
    recordDuration(histogram, latencyMs)
  }
  const p50Ms = percentileMs(histogram, 50)
  const p99Ms = percentileMs(histogram, 99)
  if (p50Ms === null || p99Ms === null) return null
  return {
    pageCount: samples.length,
    columns,
    p50Ms,
    p99Ms,
    missCount: samples.filter(latencyMs => latencyMs > LATENCY_BUDGET_MS).length,
  }
}

function addSample({ samples }: LatencyTracker, latencyMs: number): void {
  samples.push(latencyMs)
  if (samples.length > SAMPLES_MAX) samples.shift()
}

/** Updates the tracker with the next fact. */
export function trackLatency(tracker: LatencyTracker, fact: Fact<LatencyBudgetTypes>): void {
  switch (fact.kind) {
    case 'asked':
    case 'requested':
      tracker.pending[fact.client] = fact.request
      if (fact.kind === 'requested') tracker.load.pageCount++
      return
    case 'sent':
      if (fact.body.kind === 'get') tracker.load.getCount++
      return
    case 'acted': {
      const length = tracker.queueLengths[fact.node] ?? 0
      if (fact.action.kind === 'enqueue') tracker.queueLengths[fact.node] = length + 1
      if (fact.action.kind === 'serve') tracker.queueLengths[fact.node] = length - 1
      return
    }
    case 'crashed':
      delete tracker.queueLengths[fact.node]
      return
    case 'replied':
    case 'expired': {
      if (tracker.pending[fact.client] !== fact.request) return
      delete tracker.pending[fact.client]
      const latencyMs = fact.kind === 'replied' && fact.reply.kind === 'complete' ? fact.tookMs : CLIENT_DEADLINE_MS
      addSample(tracker, latencyMs)
      return
    }
    case 'unreachable':
      delete tracker.pending[fact.client]
      addSample(tracker, CLIENT_DEADLINE_MS)
      return
    case 'chosen': {
      const finished = tracker.samples.length < HISTORY_SAMPLES_MIN ? null : distributionOf(tracker.samples)
      if (finished !== null) {
        const result = { policy: tracker.policy, pageCount: finished.pageCount, p99Ms: finished.p99Ms }
        tracker.previous = finished
        // The first result is always kept, as the baseline.
        const older = tracker.history.slice(0, -1).slice(0, HISTORY_LENGTH_MAX - 2)
        tracker.history = [result, ...older, ...tracker.history.slice(-1)]
      }
      tracker.policy = { ...tracker.policy, ...fact.values }
      tracker.samples = []
      tracker.pending = {}
      tracker.load = { getCount: 0, pageCount: 0 }
      return
    }
    default:
  }
}

export const summarizeLatency = ({
  samples,
  previous,
  history,
  queueLengths,
  load,
}: LatencyTracker): LatencySummary => ({
  current: distributionOf(samples),
  previous,
  history,
  queueLengths: { ...queueLengths },
  load: { ...load },
})

/** Returns whether the current policy sends too many GETs per page. */
const isOverloading = ({ load }: Pick<LatencySummary, 'load'>): boolean =>
  load.getCount > GETS_PER_PAGE_MAX * load.pageCount

/** Returns how the current policy stands against the goal. `overloading` meets the p99, but with too many GETs. */
export function goalStatusOf(summary: LatencySummary): 'measuring' | 'met' | 'missed' | 'overloading' {
  const { current } = summary
  if (current === null || current.pageCount < P99_SAMPLES_MIN) return 'measuring'
  if (current.p99Ms > LATENCY_BUDGET_MS) return 'missed'
  return isOverloading(summary) ? 'overloading' : 'met'
}
