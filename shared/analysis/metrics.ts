import { addTime, newSteps, percentileMs } from '../missions/percentiles.ts'
import type { Steps } from '../missions/percentiles.ts'
import { beats, behindBy, ERROR_CAUSES, foldLoad, newLoad, PERCENTILES } from './load.ts'
import type { ErrorCause, LoadState, Measured } from './load.ts'
import type { Fact } from '../sim/model/facts.ts'
import type { NodeId, SimMs } from '../sim/model/types.ts'

/**
 * How a cluster does over time, as one fold over its facts: latency, errors by cause, what waits at each node, missed
 * heartbeats, and how far replicas are behind. Plain JSON state of bounded size: counts in buckets of simulated time,
 * the oldest of which are forgotten.
 */

/** Length of a bucket, and how many are kept: five minutes. */
export const BUCKET_MS = 5_000
export const BUCKETS_KEPT = 60
/** Percentiles are taken over this many buckets: a minute of customers is few enough as it is. */
export const WINDOW_BUCKETS = 12
/** Answers remembered, by which a breach can say that one was wrong. */
const ANSWERS_KEPT = 64

interface Bucket {
  fromMs: SimMs
  took: Steps
  errors: { [C in ErrorCause]: number }
  queue: { [node: NodeId]: number }
}
export interface MetricsState {
  nodes: readonly NodeId[]
  /** The last is the one that is being filled. */
  buckets: Bucket[]
  load: LoadState
}

const emptyBucket = (fromMs: SimMs, queue: { readonly [node: NodeId]: number }): Bucket => ({
  fromMs,
  took: newSteps(),
  errors: { timeout: 0, unreachable: 0, refused: 0, wrong: 0 },
  queue: { ...queue },
})

export function newMetrics(nodes: readonly NodeId[]): MetricsState {
  const load = newLoad(nodes)
  return { nodes, buckets: [emptyBucket(0, load.queue)], load }
}

/** The bucket of a time; those between the last one and it are made, and the oldest forgotten. */
function bucketAt(state: MetricsState, atMs: SimMs): Bucket {
  const fromMs = atMs - (atMs % BUCKET_MS)
  let last = state.buckets.at(-1) as Bucket
  // After a long silence only what is kept is made.
  if (fromMs - last.fromMs > BUCKETS_KEPT * BUCKET_MS)
    state.buckets = [(last = emptyBucket(fromMs - BUCKETS_KEPT * BUCKET_MS, state.load.queue))]
  while (last.fromMs < fromMs) state.buckets.push((last = emptyBucket(last.fromMs + BUCKET_MS, state.load.queue)))
  if (state.buckets.length > BUCKETS_KEPT) state.buckets = state.buckets.slice(-BUCKETS_KEPT)
  return last
}

/** Takes one fact; facts come in order. */
export function foldMetrics(state: MetricsState, fact: Fact, mission: Measured): void {
  const bucket = bucketAt(state, fact.atMs)
  const { load } = state
  const error = foldLoad(load, fact, mission, ANSWERS_KEPT)
  if (error !== null) bucket.errors[error]++
  if (fact.kind === 'replied' && error === null) addTime(bucket.took, fact.tookMs)
  for (const id of state.nodes) bucket.queue[id] = Math.max(bucket.queue[id] ?? 0, load.queue[id] ?? 0)
}

export interface Metrics {
  /** Beginnings of the buckets, in ms; all series below have one value for each. */
  timesMs: SimMs[]
  /** By percentile, over the window that ends with the bucket, in ms; null where nobody was answered in it. */
  latencyMs: { [percentile: string]: (number | null)[] }
  errors: { [C in ErrorCause]: number[] }
  /** The most letters and requests that waited at a node in the bucket. */
  queue: { [node: NodeId]: number[] }
  queueNow: { [node: NodeId]: number }
  /** Null where nobody sends heartbeats. */
  missed: { [node: NodeId]: number } | null
  /** How far each node is behind the one that is furthest; null where the mission counts nothing. */
  behind: { unit: string; by: { [node: NodeId]: number } } | null
}

/** The figures so far. Percentiles by nearest rank, up to the next step. */
export function metricsOf(state: MetricsState, mission: Measured): Metrics {
  const { buckets, nodes, load } = state
  const windows = buckets.map((_, at) => merged(buckets.slice(Math.max(0, at + 1 - WINDOW_BUCKETS), at + 1)))
  return {
    timesMs: buckets.map(({ fromMs }) => fromMs),
    latencyMs: Object.fromEntries(
      PERCENTILES.map(percent => [String(percent), windows.map(steps => percentileMs(steps, percent))]),
    ),
    errors: Object.fromEntries(
      ERROR_CAUSES.map(cause => [cause, buckets.map(({ errors }) => errors[cause])]),
    ) as Metrics['errors'],
    queue: Object.fromEntries(nodes.map(id => [id, buckets.map(({ queue }) => queue[id] ?? 0)])),
    queueNow: { ...load.queue },
    missed: beats(mission) ? { ...load.missed } : null,
    behind: mission.behind === undefined ? null : { unit: mission.behind.unit, by: behindBy(load, nodes) },
  }
}

function merged(buckets: readonly Bucket[]): Steps {
  const all = newSteps()
  for (const { took } of buckets) {
    all.count += took.count
    for (const [step, count] of Object.entries(took.of)) all.of[step] = (all.of[step] ?? 0) + count
  }
  return all
}
