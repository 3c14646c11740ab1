import { hasLiveMetrics, watchMetrics } from '#shared/analysis/recent-metrics.ts'
import type { MetricsUpdate, MetricsWatcher } from '#shared/analysis/recent-metrics.ts'
import { seatOf } from '#shared/classroom/seats.ts'
import type { ClassContext } from './context.ts'
import type { Cluster } from '../round/cluster/cluster.ts'

/**
 * Minimum interval between updates to students while the round runs, in wall-clock ms. It is just below the 500 ms of
 * the regular tick, so only the additional calls between ticks are throttled.
 */
const UPDATE_INTERVAL_MS = 400

/**
 * The mission's metrics for one cluster. They are computed incrementally: each read first processes the facts
 * (simulation events) added since the previous read.
 */
export class ClusterMetrics {
  readonly #cluster: Cluster
  readonly #watch: MetricsWatcher
  #nextFact = 0

  constructor(cluster: Cluster) {
    this.#cluster = cluster
    this.#watch = watchMetrics(cluster.mission, cluster.header)
  }

  /** Whether every node's student may see the metrics during the round. */
  get areVisibleLive(): boolean {
    const { mission, sim } = this.#cluster
    return sim.world.nodes.every(({ level }) => hasLiveMetrics(mission, { ...sim.world.settings, level }))
  }

  /** Updates the metrics with the unprocessed facts before index `end`, unless no student may see them. */
  foldTo(end = Infinity): void {
    if (!this.areVisibleLive) return
    const { facts } = this.#cluster
    for (let fact = facts[this.#nextFact]; fact !== undefined && this.#nextFact < end; fact = facts[++this.#nextFact])
      this.#watch.onFact(fact)
  }

  current(): MetricsUpdate {
    this.foldTo()
    return this.#watch.valuesAt(this.#cluster.nowMs)
  }
}

type Dependencies = Pick<ClassContext, 'record' | 'round' | 'connections'>

/**
 * Sends students the mission's metrics for their own cluster. They see them only at help level L3 and in a challenge,
 * because a metric reveals information that a node could not have.
 */
export class LiveMetrics {
  readonly #context: Dependencies
  #clusters: readonly ClusterMetrics[] = []
  #lastSentMs = -Infinity
  /** The last update sent to each student, as JSON. */
  readonly #lastSent = new Map<string, string>()

  constructor(context: Dependencies) {
    this.#context = context
  }

  /** Switches to the clusters of another round. */
  follow(clusters: readonly ClusterMetrics[]): void {
    this.#clusters = clusters
    this.#lastSentMs = -Infinity
    this.#lastSent.clear()
  }

  /** Like `sendToAll`, but throttled while the round is running. Once it stops, the latest values are sent at once. */
  sendThrottled(wallMs: number): void {
    const { round } = this.#context
    if (round === null || (round.running && wallMs - this.#lastSentMs < UPDATE_INTERVAL_MS)) return
    this.#lastSentMs = wallMs
    this.sendToAll()
  }

  /** Sends each student the metrics of their own cluster, if these are visible to them and have changed. */
  sendToAll(): void {
    if (!this.#clusters.some(cluster => this.#isVisible(cluster))) return
    const cache = new Map<number, MetricsUpdate>()
    const { round, connections } = this.#context
    for (const id of connections.students.keys()) {
      if (round?.running !== true) this.#sendTo(id, cache)
      else
        round.share.run(() => {
          // A round that has stopped in the meantime sends newer values.
          if (round.running) this.#sendTo(id, cache)
        })
    }
  }

  /** Resends the visible metrics to a student who has connected from a new page. */
  resendTo(id: string): void {
    this.#lastSent.delete(id)
    this.#sendTo(id)
  }

  /** Returns whether a cluster's students may see its metrics now. */
  #isVisible({ areVisibleLive }: ClusterMetrics): boolean {
    return this.#context.record.phase === 'round' && areVisibleLive
  }

  /** Sends one student their metrics, if visible and changed. `cache` holds the computed metrics by cluster. */
  #sendTo(id: string, cache = new Map<number, MetricsUpdate>()): void {
    const { record, connections } = this.#context
    const place = seatOf(record, id)
    const cluster = place === null ? undefined : this.#clusters[place.cluster]
    if (place === null || cluster === undefined || !this.#isVisible(cluster)) return
    const metrics = cache.get(place.cluster) ?? cluster.current()
    const text = JSON.stringify(metrics)
    cache.set(place.cluster, metrics)
    if (this.#lastSent.get(id) === text) return
    this.#lastSent.set(id, text)
    connections.students.get(id)?.send('metrics', metrics)
  }
}
