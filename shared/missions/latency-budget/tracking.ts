// Tracks the page latencies of a whole cluster, for the p99 metric and the histogram. Each change of policy starts a
// new sample, so that students see the effect of the current policy alone. A request that ends without a complete page
// counts with the client's whole deadline. Otherwise giving up early would be the best way to a low p99.

import type { Fact } from '../../sim/model/facts.ts'
import type { NodeId, RequestId, SimMs } from '../../sim/model/types.ts'
import { createHistogram, percentileMs, recordDuration } from '../kit/histogram.ts'
import { LATENCY_BUDGET_MS, CLIENT_DEADLINE_MS, PAGE_PARTS, UNTUNED_POLICY } from './state.ts'
import type { LatencyBudgetTypes, PagePart, ClusterPolicy } from './state.ts'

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

interface Sample {
  latencyMs: number
  /** The parts that had not arrived when the budget ended, or at the reply if that came first. */
  lateParts: PagePart[]
}

interface TrackedRequest {
  id: RequestId
  node: NodeId
  /** The request's number at `node`, or null while it waits in the backlog of a paused or slow node. */
  local: number | null
  budgetEndsAtMs: SimMs
  lateParts: PagePart[]
}

export type LatencyDistribution = {
  pageCount: number
  /** The number of pages in each column of the histogram. */
  columns: number[]
  p50Ms: number
  p99Ms: number
  /** The number of pages with at least one late part. */
  missCount: number
  missesByPart: { [P in PagePart]: number }
}

type PolicyResult = { policy: ClusterPolicy; pageCount: number; p99Ms: number }

export type LatencySummary = {
  /** Null until a request has finished under the current policy. */
  current: LatencyDistribution | null
  /** The distribution under the newest policy in `history`, or null if there is none. */
  previous: LatencyDistribution | null
  /** Earlier policies, newest first. */
  history: PolicyResult[]
}

export interface LatencyTracker extends Omit<LatencySummary, 'current'> {
  policy: ClusterPolicy
  /** Each client's pending request, if it arrived under the current policy. */
  pending: { [client: string]: TrackedRequest }
  samples: Sample[]
}

export const createLatencyTracker = (): LatencyTracker => ({
  policy: UNTUNED_POLICY,
  pending: {},
  samples: [],
  previous: null,
  history: [],
})

function distributionOf(samples: readonly Sample[]): LatencyDistribution | null {
  const histogram = createHistogram()
  const columns = Array.from({ length: HISTOGRAM_COLUMN_COUNT }, () => 0)
  for (const { latencyMs } of samples) {
    const column = Math.max(0, Math.ceil(latencyMs / HISTOGRAM_COLUMN_MS) - 1)
    columns[column] = (columns[column] ?? 0) + 1
    recordDuration(histogram, latencyMs)
  }
  const p50Ms = percentileMs(histogram, 50)
  const p99Ms = percentileMs(histogram, 99)
  if (p50Ms === null || p99Ms === null) return null
  const countMisses = (part: PagePart): number => samples.filter(({ lateParts }) => lateParts.includes(part)).length
  return {
    pageCount: samples.length,
    columns,
    p50Ms,
    p99Ms,
    missCount: samples.filter(({ lateParts }) => lateParts.length > 0).length,
    missesByPart: { picture: countMisses('picture'), text: countMisses('text'), prices: countMisses('prices') },
  }
}

function addSample({ samples }: LatencyTracker, sample: Sample): void {
  samples.push(sample)
  if (samples.length > SAMPLES_MAX) samples.shift()
}

/** Updates the tracker with the next fact. */
export function trackLatency(tracker: LatencyTracker, fact: Fact<LatencyBudgetTypes>): void {
  switch (fact.kind) {
    case 'asked':
    case 'requested': {
      const { request: id, deadlineAtMs } = fact
      const { node, local } = fact.kind === 'asked' ? { node: fact.to, local: null } : fact
      const budgetEndsAtMs = deadlineAtMs - CLIENT_DEADLINE_MS + LATENCY_BUDGET_MS
      tracker.pending[fact.client] = { id, node, local, budgetEndsAtMs, lateParts: [...PAGE_PARTS] }
      return
    }
    case 'delivered': {
      const { body } = fact
      if (body.kind !== 'part') return
      const request = Object.values(tracker.pending).find(
        ({ node, local }) => node === fact.node && local === body.request,
      )
      if (request !== undefined && fact.atMs <= request.budgetEndsAtMs)
        request.lateParts = request.lateParts.filter(part => part !== body.part)
      return
    }
    case 'replied':
    case 'expired': {
      const request = tracker.pending[fact.client]
      if (request?.id !== fact.request) return
      delete tracker.pending[fact.client]
      const latencyMs = fact.kind === 'replied' && fact.reply.kind === 'complete' ? fact.tookMs : CLIENT_DEADLINE_MS
      addSample(tracker, { latencyMs, lateParts: request.lateParts })
      return
    }
    case 'unreachable':
      delete tracker.pending[fact.client]
      addSample(tracker, { latencyMs: CLIENT_DEADLINE_MS, lateParts: [...PAGE_PARTS] })
      return
    case 'chosen': {
      const finished = tracker.samples.length < HISTORY_SAMPLES_MIN ? null : distributionOf(tracker.samples)
      if (finished !== null) {
        const result = { policy: tracker.policy, pageCount: finished.pageCount, p99Ms: finished.p99Ms }
        tracker.previous = finished
        tracker.history = [result, ...tracker.history].slice(0, HISTORY_LENGTH_MAX)
      }
      tracker.policy = { ...tracker.policy, ...fact.values }
      tracker.samples = []
      tracker.pending = {}
      return
    }
    default:
  }
}

export const summarizeLatency = ({ samples, previous, history }: LatencyTracker): LatencySummary => ({
  current: distributionOf(samples),
  previous,
  history,
})
