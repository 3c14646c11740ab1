import type { SimMs } from '#shared/sim/model/types.ts'
import type { Cluster } from './cluster/cluster.ts'

/** How far ahead of the current time a watermark is written. It exceeds the write latency of a slow disk. */
const LEAD_WALL_MS = 1_000
/** The remaining lead below which a new watermark is written. */
const LEAD_WALL_MS_MIN = 300
/** Watermarks are rounded up to a multiple of this, so that clusters in lockstep can share one record. */
const QUANTUM_MS = 50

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
    const due = this.#clusters.flatMap(cluster => {
      const toMs = this.#nextWatermarkMs(cluster, wallMs)
      return toMs === null ? [] : [{ cluster, toMs }]
    })
    const first = due[0]
    if (first === undefined) return
    for (const { cluster } of due) this.#inFlight.add(cluster)
    const isLockstep = due.length === this.#clusters.length && due.every(({ toMs }) => toMs === first.toMs)
    const watermarks = isLockstep
      ? [{ cluster: null, toMs: first.toMs }]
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

  /** Returns the time of a cluster's next watermark, or null if none is needed now. */
  #nextWatermarkMs(cluster: Cluster, wallMs: number): SimMs | null {
    if (!cluster.pace.running || cluster.ended || this.#inFlight.has(cluster)) return null
    const { durableMs, durationMs, pace } = cluster
    const now = cluster.dueMs(wallMs)
    if (durableMs >= durationMs || durableMs - now >= LEAD_WALL_MS_MIN * pace.speed) return null
    return Math.min(durationMs, Math.ceil((now + LEAD_WALL_MS * pace.speed) / QUANTUM_MS) * QUANTUM_MS)
  }
}
