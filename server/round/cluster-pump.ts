import type { SimMs } from '#shared/sim/model/types.ts'
import { getOrInsert } from '#shared/util/collections.ts'
import { LoopShare } from '../infra/loop-share.ts'
import type { Cluster } from './cluster/cluster.ts'
import type { SeatViews } from './seat-views.ts'
import type { CancelTimer, Clock } from '../infra/clock.ts'

/** Maximum timer delay. When such a timer fires, the next wake-up is computed again. */
const TIMER_MS_MAX = 60_000

export interface PumpEvents {
  /** Returns whether clusters may advance, which is false once the round has failed or been disposed of. */
  mayAdvance(): boolean
  /** Called after a cluster has advanced as far as it may and its students have been updated. */
  advanced(cluster: Cluster): void
  /** Called on every run of a cluster that has ended, so possibly more than once. */
  ended(cluster: Cluster): void
  /** Called on an internal error in a cluster. */
  failed(cluster: Cluster, error: unknown): void
}

/** Advances each cluster when an event is due, using one timer per cluster, and updates its students immediately. */
export class ClusterPump {
  readonly #seats: SeatViews
  readonly #events: PumpEvents
  readonly #clock: Clock
  /** Deliveries have their own turns, so that they do not queue behind the round's periodic checks. */
  readonly #share: LoopShare
  readonly #overload = new OverloadDetector()
  /** One task per cluster, so that a cluster is queued at most once. */
  readonly #tasks = new Map<Cluster, () => void>()
  readonly #timers = new Map<Cluster, CancelTimer>()
  /**
   * For each cluster, the target time of the instructor's single-step command, until the cluster reaches it. A step can
   * be held up midway while an input from a fault plan is persisted.
   */
  readonly #stepTargets = new Map<Cluster, SimMs>()

  constructor(seats: SeatViews, clock: Clock, events: PumpEvents) {
    this.#clock = clock
    this.#share = new LoopShare(() => clock.now())
    this.#seats = seats
    this.#events = events
  }

  /** Whether the clusters have repeatedly run late in the last few seconds. */
  get isOverloaded(): boolean {
    return this.#overload.isOverloaded(this.#clock.now())
  }

  /** Advances a cluster as far as it may, sends the updates, and sets the timer for its next event. */
  run(cluster: Cluster): void {
    const events = this.#events
    if (!events.mayAdvance()) return
    try {
      const startMs = this.#clock.now()
      this.#overload.record(cluster.lagWallMs(startMs), startMs)
      cluster.advance(startMs)
      this.#seats.flush(cluster.index)
      cluster.markDisplayed(this.#clock.now())
      events.advanced(cluster)
      this.#finishStep(cluster)
      const wallMs = cluster.nextWallMs()
      if (wallMs === Infinity) this.#stop(cluster)
      else this.schedule(cluster, Math.min(TIMER_MS_MAX, Math.max(0, Math.ceil(wallMs - this.#clock.now()))))
    } catch (error) {
      events.failed(cluster, error)
    }
    if (cluster.ended) events.ended(cluster)
  }

  /** Like `run`, but waits for the round's turn if the event loop is busy. */
  runInTurn(cluster: Cluster): void {
    const task = getOrInsert(this.#tasks, cluster, () => () => this.run(cluster))
    this.#share.run(task)
  }

  /**
   * Runs a cluster after an input or a change of pace. A paused cluster runs at once, because the caller reports its
   * new state. A running one waits for its turn: it applies an input only when the input's time has come.
   */
  runAfterChange(cluster: Cluster): void {
    if (cluster.pace.running) this.runInTurn(cluster)
    else this.run(cluster)
  }

  /** Schedules the next run of a cluster in `ms` of wall time, replacing its current timer. */
  schedule(cluster: Cluster, ms: number): void {
    this.#stop(cluster)
    if (this.#events.mayAdvance())
      this.#timers.set(
        cluster,
        this.#clock.after(ms, () => this.runInTurn(cluster)),
      )
  }

  /** Advances a cluster to `toMs` for a single step. Once it gets there, notifies its students of the time jump. */
  stepTo(cluster: Cluster, toMs: SimMs): void {
    this.#stepTargets.set(cluster, toMs)
    this.run(cluster)
  }

  #finishStep(cluster: Cluster): void {
    if (cluster.nowMs < (this.#stepTargets.get(cluster) ?? Infinity)) return
    this.#stepTargets.delete(cluster)
    this.#seats.notifyTimeJump(cluster.index)
  }

  #stop(cluster: Cluster): void {
    this.#timers.get(cluster)?.()
    this.#timers.delete(cluster)
  }

  /** Cancels all timers. */
  dispose(): void {
    for (const cancel of this.#timers.values()) cancel()
    this.#timers.clear()
  }
}

// Decides whether the server keeps up with a round. One stall, such as a garbage collection or a laptop's sleep, is
// over before the instructor could act on it, so only a lag that keeps coming back counts as overload.

/** A lag that students notice. All times here are in wall-clock ms. */
const LAG_MS_MIN = 500
/** Lags within this time count once, because all clusters report the same stall. */
const SAME_STALL_MS = 2_000
const STALLS_MIN = 3
/** The count starts again after this long without a lag. */
const RECOVERY_MS = 10_000

export class OverloadDetector {
  #stallCount = 0
  #countedAtMs = -Infinity

  /** Records that a cluster's work was `lagMs` overdue when it ran at `wallMs`. */
  record(lagMs: number, wallMs: number): void {
    if (lagMs < LAG_MS_MIN || wallMs - this.#countedAtMs < SAME_STALL_MS) return
    this.#stallCount = wallMs - lagMs - this.#countedAtMs < RECOVERY_MS ? this.#stallCount + 1 : 1
    this.#countedAtMs = wallMs
  }

  isOverloaded(wallMs: number): boolean {
    return this.#stallCount >= STALLS_MIN && wallMs - this.#countedAtMs < RECOVERY_MS
  }
}
