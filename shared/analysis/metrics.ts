// Aggregates a cluster's facts into time series: latency, errors by cause, queue depths, missed heartbeats and
// replication lag. The state is plain JSON of bounded size, with counts in buckets of simulated time. The oldest
// buckets are dropped.

import { recordDuration, createHistogram, percentileMs } from '../sim/model/histogram.ts'
import type { Histogram } from '../sim/model/histogram.ts'
import { usesHeartbeats, replicationLag, foldLoad, createLoadState, byErrorCause } from './load.ts'
import type { ErrorCause, LoadState, MeasuredMission } from './load.ts'
import type { Fact } from '../sim/model/facts.ts'
import type { NodeId, SimMs } from '../sim/model/types.ts'

/** Length of a bucket. Together the retained buckets cover five minutes. */
export const BUCKET_MS = 5_000
export const BUCKETS_MAX = 60
/** Percentiles use a one-minute sliding window, because a shorter one would hold too few requests. */
export const WINDOW_BUCKETS = 12
/** The median and the maximum. A window often has under ten requests, too few for any percentile in between. */
export const LIVE_PERCENTILES = [50, 100] as const
/** Number of recent replies that are remembered, so that a later violation can mark one of them as wrong. */
const RECENT_REPLIES_MAX = 64

interface Bucket {
  fromMs: SimMs
  latencies: Histogram
  errors: { [C in ErrorCause]: number }
  queue: { [node: NodeId]: number }
}
export interface MetricsState {
  nodes: readonly NodeId[]
  /** The last bucket is the current one. */
  buckets: Bucket[]
  load: LoadState
}

const emptyBucket = (fromMs: SimMs, queue: { readonly [node: NodeId]: number }): Bucket => ({
  fromMs,
  latencies: createHistogram(),
  errors: { timeout: 0, unreachable: 0, refused: 0, wrong: 0 },
  queue: { ...queue },
})

export function createMetricsState(nodes: readonly NodeId[]): MetricsState {
  const load = createLoadState(nodes)
  return { nodes, buckets: [emptyBucket(0, load.queueDepth)], load }
}

/** Returns the bucket for a time, creating any missing buckets and dropping the oldest. */
function bucketAt(state: MetricsState, atMs: SimMs): Bucket {
  const fromMs = atMs - (atMs % BUCKET_MS)
  let last = state.buckets.at(-1) as Bucket
  // After a long gap, create only the buckets that will be retained.
  if (fromMs - last.fromMs > BUCKETS_MAX * BUCKET_MS)
    state.buckets = [(last = emptyBucket(fromMs - BUCKETS_MAX * BUCKET_MS, state.load.queueDepth))]
  while (last.fromMs < fromMs) state.buckets.push((last = emptyBucket(last.fromMs + BUCKET_MS, state.load.queueDepth)))
  if (state.buckets.length > BUCKETS_MAX) state.buckets = state.buckets.slice(-BUCKETS_MAX)
  return last
}

/** Updates `state` with the next fact. */
export function foldMetrics(state: MetricsState, fact: Fact, mission: MeasuredMission): void {
  const bucket = bucketAt(state, fact.atMs)
  const { load } = state
  const error = foldLoad(load, fact, mission, RECENT_REPLIES_MAX)
  if (error !== null) bucket.errors[error]++
  if (fact.kind === 'replied' && error === null) recordDuration(bucket.latencies, fact.tookMs)
  for (const id of state.nodes) bucket.queue[id] = Math.max(bucket.queue[id] ?? 0, load.queueDepth[id] ?? 0)
}

export interface LoadTimeSeries {
  /** Start times of the buckets. Each series below has one value per bucket. */
  timesMs: SimMs[]
  /** Latency by percentile, over the window that ends with each bucket. Null if the window has no replies. */
  latencyMs: { [percentile: string]: (number | null)[] }
  errors: { [C in ErrorCause]: number[] }
  /** The peak number of waiting messages and requests in each bucket. */
  queue: { [node: NodeId]: number[] }
  queueNow: { [node: NodeId]: number }
  /** Null if the mission has no heartbeats. */
  missedHeartbeats: { [node: NodeId]: number } | null
  /** How far each node is behind the most advanced one. Null if the mission does not measure lag. */
  replicationLag: { unit: string; byNode: { [node: NodeId]: number } } | null
}

/** Returns the metrics so far. Percentiles use the nearest rank, rounded up to a histogram boundary. */
export function metricsOf(state: MetricsState, mission: MeasuredMission): LoadTimeSeries {
  const { buckets, nodes, load } = state
  const windows = buckets.map((_, index) =>
    mergeLatencies(buckets.slice(Math.max(0, index + 1 - WINDOW_BUCKETS), index + 1)),
  )
  return {
    timesMs: buckets.map(({ fromMs }) => fromMs),
    latencyMs: Object.fromEntries(
      LIVE_PERCENTILES.map(percent => [String(percent), windows.map(steps => percentileMs(steps, percent))]),
    ),
    errors: byErrorCause(cause => buckets.map(({ errors }) => errors[cause])),
    queue: Object.fromEntries(nodes.map(id => [id, buckets.map(({ queue }) => queue[id] ?? 0)])),
    queueNow: { ...load.queueDepth },
    missedHeartbeats: usesHeartbeats(mission) ? { ...load.missedHeartbeats } : null,
    replicationLag:
      mission.scoring.replicationProgress === undefined
        ? null
        : { unit: mission.scoring.replicationProgress.unit, byNode: replicationLag(load, nodes) },
  }
}

function mergeLatencies(buckets: readonly Bucket[]): Histogram {
  const all = createHistogram()
  for (const { latencies } of buckets) {
    all.count += latencies.count
    for (const [step, count] of Object.entries(latencies.buckets)) all.buckets[step] = (all.buckets[step] ?? 0) + count
  }
  return all
}
