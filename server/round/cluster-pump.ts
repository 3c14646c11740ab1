import type { SimMs } from '#shared/sim/model/types.ts'
import type { Cluster } from './cluster/cluster.ts'
import type { SeatPages } from './seat-pages.ts'

/** A timer may wait at most this long: it looks again. */
const TIMER_MS_MAX = 60_000

export interface PumpEvents {
  /** Wall time in ms, never going back. */
  now(): number
  /** Whether anything may happen at all: not in a round that is broken or disposed of. */
  mayMove(): boolean
  /** A cluster ran as far as it may by now, and its students know it. */
  ran(cluster: Cluster): void
  /** Said whenever it is looked at a cluster that has ended. */
  ended(cluster: Cluster): void
  /** Our own mistake inside a cluster. */
  broke(cluster: Cluster, error: unknown): void
}

/** Runs each cluster when something is due in it, by one timer for each, and tells its students' pages at once. */
export class ClusterPump {
  readonly #seats: SeatPages
  readonly #events: PumpEvents
  readonly #timers = new Map<Cluster, NodeJS.Timeout>()
  /**
   * Where a step leads that is not over: an input of a plan may be on its way to the disk, in the middle of the leap.
   */
  readonly #leaping = new Map<Cluster, SimMs>()

  constructor(seats: SeatPages, events: PumpEvents) {
    this.#seats = seats
    this.#events = events
  }

  /** Runs a cluster as far as it may, tells everybody, and sets its timer for what comes next. */
  run(cluster: Cluster): void {
    const events = this.#events
    if (!events.mayMove()) return
    try {
      cluster.advance(events.now())
      this.#seats.flush(cluster.index)
      cluster.shown(events.now())
      events.ran(cluster)
      this.#endLeap(cluster)
      const wallMs = cluster.nextWallMs()
      if (wallMs === Infinity) this.#stop(cluster)
      else this.runIn(cluster, Math.min(TIMER_MS_MAX, Math.max(0, Math.ceil(wallMs - events.now()))))
    } catch (error) {
      events.broke(cluster, error)
    }
    if (cluster.ended) events.ended(cluster)
  }

  /** Runs a cluster after so many ms of wall time, and not before unless somebody asks for it. */
  runIn(cluster: Cluster, ms: number): void {
    this.#stop(cluster)
    if (this.#events.mayMove())
      this.#timers.set(
        cluster,
        setTimeout(() => this.run(cluster), ms),
      )
  }

  /** Runs a cluster to `toMs` in one step, however long that takes it, and tells its pages then that time leapt. */
  leap(cluster: Cluster, toMs: SimMs): void {
    this.#leaping.set(cluster, toMs)
    this.run(cluster)
  }

  #endLeap(cluster: Cluster): void {
    if (cluster.nowMs < (this.#leaping.get(cluster) ?? Infinity)) return
    this.#leaping.delete(cluster)
    this.#seats.leapt(cluster.index)
  }

  #stop(cluster: Cluster): void {
    clearTimeout(this.#timers.get(cluster))
    this.#timers.delete(cluster)
  }

  /** Lets go of all timers. */
  dispose(): void {
    for (const timer of this.#timers.values()) clearTimeout(timer)
    this.#timers.clear()
  }
}
