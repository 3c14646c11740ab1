import type { SimMs } from '#shared/sim/model/types.ts'
import type { SimClock } from '#shared/classroom/sim-clock.ts'

/**
 * How much faster than its simulated latency a message may appear to travel. This slack lets lateness decay along a
 * chain of messages.
 */
const EARLY_WALL_MS_MAX = 0.5
/**
 * The longest time for which an arrival is held back. It is short because the whole cluster waits, which makes further
 * sends late. A message whose send was shown later than this looks faster than its latency.
 */
export const HOLD_WALL_MS_MAX = 20

/** A hold on the simulation: it reaches `atMs` no earlier than `lateWallMs` after the scheduled wall time. */
interface Delay {
  readonly atMs: SimMs
  readonly lateWallMs: number
}

/**
 * Keeps messages from appearing faster than their simulated latency. If a busy server shows a send late, an arrival on
 * schedule would look early. The arrival is therefore delayed by the same amount, and so is the whole simulation, which
 * has a single clock. Events due meanwhile are a few ms late, and then the simulation catches up. Lateness does not
 * accumulate, as it would if the mapping from wall time to simulated time were shifted instead.
 */
export class ArrivalDelays {
  /** Sorted by `atMs`. */
  #delays: Delay[] = []

  /** Records a send that was shown `lateWallMs` late. `arrivalsMs` has the arrival times of the message's copies. */
  add(lateWallMs: number, arrivalsMs: readonly SimMs[]): void {
    const delayWallMs = Math.min(lateWallMs, HOLD_WALL_MS_MAX) - EARLY_WALL_MS_MAX
    if (delayWallMs <= 0) return
    for (const atMs of arrivalsMs) {
      const index = this.#delays.findLastIndex(delay => delay.atMs <= atMs) + 1
      this.#delays.splice(index, 0, { atMs, lateWallMs: delayWallMs })
    }
  }

  /** Returns how far towards `targetMs` the simulation may advance at `wallMs`. Discards the delays that are over. */
  limit(targetMs: SimMs, wallMs: number, pace: SimClock): SimMs {
    let past = 0
    for (const delay of this.#delays) {
      if (delay.atMs > targetMs || wallMs < dueWallMs(delay, pace)) break
      past++
    }
    if (past > 0) this.#delays = this.#delays.slice(past)
    return Math.min(targetMs, (this.#delays[0]?.atMs ?? Infinity) - 1)
  }

  /** Returns the earliest wall time at which the simulation may reach `atMs`. */
  wallTimeAt(atMs: SimMs, pace: SimClock): number {
    let wallMs = pace.wallTimeAt(atMs)
    for (const delay of this.#delays) {
      if (delay.atMs > atMs) break
      wallMs = Math.max(wallMs, dueWallMs(delay, pace))
    }
    return wallMs
  }

  /** Discards all delays. Used on a pause or a stall, after which users cannot judge the speed of a message. */
  clear(): void {
    this.#delays = []
  }
}

function dueWallMs({ atMs, lateWallMs }: Delay, pace: SimClock): number {
  return pace.wallTimeAt(atMs) + lateWallMs
}
