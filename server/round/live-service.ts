// Keeps the totals and the streak of a round up to date for the projector view. They change only every few seconds, so
// that the room cannot tell whose press ended a streak.

import { logger } from '#platform'
import { ClassServiceFold } from '#shared/analysis/class-service.ts'
import type { ClassService } from '#shared/analysis/class-service.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import { SERVICE_INTERVAL_MS } from '#shared/analysis/class-service.ts'
import type { SimMs } from '#shared/sim/model/types.ts'
import { runSteps } from '../infra/loop-share.ts'
import type { Round } from './round.ts'

/** With fewer clusters, the students of a safe one would know where a mistake was made. */
const STREAK_CLUSTERS_MIN = 3

export class LiveService {
  current: ClassService
  readonly #round: Round
  readonly #fold: ClassServiceFold
  #untilMs: SimMs = 0
  #isUpdating = false

  /** The round must have all its clusters. A practice round has no streak. */
  constructor(round: Round, mission: Mission, isPractice: boolean) {
    this.#round = round
    const results = round.clusters.map(cluster => cluster.results)
    this.#fold = new ClassServiceFold(mission, results, !isPractice && results.length >= STREAK_CLUSTERS_MIN)
    this.current = this.#fold.result()
  }

  /** Returns the end of the last interval that every cluster has completed, or Infinity once all have ended. */
  #completedMs(): SimMs {
    const { clusters, speed } = this.#round
    const reachedMs = Math.min(...clusters.map(({ ended, nowMs }) => (ended ? Infinity : nowMs)))
    const intervalMs = SERVICE_INTERVAL_MS * speed
    return intervalMs * Math.floor(reachedMs / intervalMs)
  }

  /** Starts an update in the background if one is due. */
  update(): void {
    if (this.#isUpdating || this.#round.over || this.#completedMs() <= this.#untilMs) return
    this.#isUpdating = true
    runSteps(this.#round.share, this.updateInSteps())
  }

  /** Brings `current` up to date, one cluster per step. */
  *updateInSteps(): Generator<void, void, void> {
    this.#untilMs = Math.max(this.#untilMs, this.#completedMs())
    try {
      yield* this.#fold.advanceInSteps(this.#untilMs)
      this.current = this.#fold.result()
    } catch (error) {
      // The round must go on, and end, without its streak.
      logger.error({ err: error }, 'The streak of a class could not be computed.')
    }
    this.#isUpdating = false
  }
}
