import type { SimMs } from '#shared/sim/model/types.ts'
import type { Cluster } from './cluster/cluster.ts'

/** How far ahead of the current time a watermark is written. It exceeds the write latency of a slow disk. */
const LEAD_WALL_MS = 1_000
/** The remaining lead below which a new watermark is written. */
const LEAD_WALL_MS_MIN = 300
/** Clusters whose times differ by at most this share one record, which has the watermark of the foremost. */
const SHARED_SPREAD_WALL_MS_MAX = 1_000

/**
 * A log entry that permits simulated time to advance to `toMs`, so that a restore can reproduce everything that users
 * saw. A null `cluster` means every cluster of the round.
 */
export interface Watermark {
  cluster: number | null
  toMs: SimMs
}

/**
 * Writes watermarks ahead of time, so that scheduled deliveries need not wait for the disk. Each cluster has at most
 * one watermark in flight. Otherwise a long disk stall would queue watermarks far ahead of the simulation.
 */
export class WatermarkWriter {
  readonly #clusters: readonly Cluster[]
  readonly #append: (watermarks: readonly Watermark[]) => Promise<void>
  readonly #settled: (cluster: Cluster) => void
  readonly #inFlight = new Set<Cluster>()

  /** `append` resolves once the watermarks are durable. `settled` is then called for each cluster that may advance. */
  constructor(
    clusters: readonly Cluster[],
    append: (watermarks: readonly Watermark[]) => Promise<void>,
    settled: (cluster: Cluster) => void,
  ) {
    this.#clusters = clusters
    this.#append = append
    this.#settled = settled
  }

  /** Writes the watermarks that are due. Call it at intervals of less than 200 ms while a cluster runs. */
  writeAhead(wallMs: number): void {
    const writable = this.#clusters.filter(
      cluster => cluster.pace.running && !cluster.ended && !this.#inFlight.has(cluster),
    )
    if (!writable.some(cluster => needsWatermark(cluster, wallMs))) return
    const own = writable.map(cluster => ({ cluster, toMs: nextWatermarkMs(cluster, wallMs) }))
    const sharedMs = Math.max(...own.map(({ toMs }) => toMs))
    const isShared =
      own.length === this.#clusters.length &&
      own.every(({ cluster, toMs }) => sharedMs - toMs <= SHARED_SPREAD_WALL_MS_MAX * cluster.pace.speed)
    const due = isShared
      ? writable.map(cluster => ({ cluster, toMs: sharedMs }))
      : own.filter(({ cluster }) => needsWatermark(cluster, wallMs))
    for (const { cluster } of due) this.#inFlight.add(cluster)
    const watermarks = isShared
      ? [{ cluster: null, toMs: sharedMs }]
      : due.map(({ cluster, toMs }) => ({ cluster: cluster.index, toMs }))
    this.#append(watermarks).then(
      () => {
        for (const { cluster, toMs } of due) {
          this.#inFlight.delete(cluster)
          cluster.durableMs = Math.max(cluster.durableMs, toMs)
          this.#settled(cluster)
        }
      },
      () => {
        // Not stored. The simulation waits at the previous watermark, and the next call retries.
        for (const { cluster } of due) this.#inFlight.delete(cluster)
      },
    )
  }
}

function needsWatermark(cluster: Cluster, wallMs: number): boolean {
  const { durableMs, durationMs, pace } = cluster
  return durableMs < durationMs && durableMs - cluster.dueMs(wallMs) < LEAD_WALL_MS_MIN * pace.speed
}

const nextWatermarkMs = (cluster: Cluster, wallMs: number): SimMs =>
  Math.min(cluster.durationMs, Math.ceil(cluster.dueMs(wallMs) + LEAD_WALL_MS * cluster.pace.speed))
