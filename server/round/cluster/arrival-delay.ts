import type { SimMs } from '#shared/sim/model/types.ts'
import type { Pace } from '#shared/classroom/sim-clock.ts'

/**
 * A message may seem to travel this much faster than was drawn, in wall ms: so lateness dies out along a chain of
 * messages.
 */
const EARLY_WALL_MS_MAX = 0.5
/**
 * The world may be this late, in wall ms, and catch up. When it had to wait longer, for the disk or for the processor,
 * that is no matter of a busy moment and is not made good.
 */
export const LATE_WALL_MS_MAX = 300

/** The world does not reach `atMs` before it is due by its pace and `lateWallMs` have passed since. */
interface Delay {
  readonly atMs: SimMs
  readonly lateWallMs: number
}

/**
 * No message travels faster than its latency was drawn. When the server was busy and showed the sending late, an
 * arrival on time would seem early; so the arrival is delayed for as long as the sending was late, and the world with
 * it, since it knows one time. What falls due meanwhile is late by a few ms, and then the world has caught up: lateness
 * does not add up, as it would if the pace were moved.
 */
export class ArrivalDelays {
  /** In the order of `atMs`. */
  #delays: Delay[] = []

  /** Something was sent whose copies arrive at these times, and shown so late. */
  add(lateWallMs: number, arrivalsMs: readonly SimMs[]): void {
    const delayWallMs = Math.min(lateWallMs, LATE_WALL_MS_MAX) - EARLY_WALL_MS_MAX
    if (delayWallMs <= 0) return
    for (const atMs of arrivalsMs) {
      const at = this.#delays.findLastIndex(one => one.atMs <= atMs) + 1
      this.#delays.splice(at, 0, { atMs, lateWallMs: delayWallMs })
    }
  }

  /** How far the world may run by now, on its way to `targetMs`. Forgets what is past. */
  limit(targetMs: SimMs, wallMs: number, pace: Pace): SimMs {
    let past = 0
    for (const delay of this.#delays) {
      if (delay.atMs > targetMs || wallMs < dueWallMs(delay, pace)) break
      past++
    }
    if (past > 0) this.#delays = this.#delays.slice(past)
    return Math.min(targetMs, (this.#delays[0]?.atMs ?? Infinity) - 1)
  }

  /** When the world may reach `atMs`, in wall ms. */
  wallAt(atMs: SimMs, pace: Pace): number {
    let wallMs = pace.wallAt(atMs)
    for (const delay of this.#delays) {
      if (delay.atMs > atMs) break
      wallMs = Math.max(wallMs, dueWallMs(delay, pace))
    }
    return wallMs
  }

  /**
   * Forgets them all, where the world stands still or stood: nobody can tell the speed of what was seen to stand still
   * too.
   */
  clear(): void {
    this.#delays = []
  }
}

function dueWallMs({ atMs, lateWallMs }: Delay, pace: Pace): number {
  return pace.wallAt(atMs) + lateWallMs
}
