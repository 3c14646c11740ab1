import type { Clock } from '../model/world.ts'
import { CLOCK_START_MS } from '../model/limits.ts'
import type { ClockMs, SimMs } from '../model/types.ts'

const MILLION = 1_000_000

/** Returns a clock with a fixed offset and no drift. */
export const createClock = (offsetMs: number): Clock => ({ offsetMs, driftPpm: 0, sinceMs: 0 })

/** Returns the clock's reading at a true time. A clock that was set back below 0 reads 0 until it catches up. */
export function clockAt(clock: Clock, trueMs: SimMs): ClockMs {
  const ms = trueMs + CLOCK_START_MS + offsetAt(clock, trueMs)
  return ms < 0 ? 0 : ms
}

/** Returns the clock's offset from true time, including accumulated drift and excluding `CLOCK_START_MS`. */
export function offsetAt(clock: Clock, trueMs: SimMs): number {
  return clock.driftPpm === 0
    ? clock.offsetMs
    : clock.offsetMs + Math.floor(((trueMs - clock.sinceMs) * clock.driftPpm) / MILLION)
}

/**
 * Returns the earliest true time at which the clock reads at least `clockMs`, at its current offset and drift. The
 * result may precede the start of the round. For `clockMs <= 0`, which the clock has always reached, returns `sinceMs`.
 */
export function trueTimeAt(clock: Clock, clockMs: ClockMs): SimMs {
  if (clockMs <= 0) return clock.sinceMs
  if (clock.driftPpm === 0) return clockMs - CLOCK_START_MS - clock.offsetMs
  let trueMs =
    clock.sinceMs +
    Math.ceil(((clockMs - CLOCK_START_MS - clock.offsetMs - clock.sinceMs) * MILLION) / (MILLION + clock.driftPpm))
  // Readings are rounded down to whole milliseconds, so the estimate may be off in either direction.
  while (clockAt(clock, trueMs) < clockMs) trueMs++
  while (clockAt(clock, trueMs - 1) >= clockMs) trueMs--
  return trueMs
}

/**
 * Shifts the clock by `byMs` and sets its drift from `trueMs` on, keeping the drift accumulated so far. An unchanged
 * drift keeps its original start time, because rounding down at every call would gradually lose it.
 */
export function adjustClock(clock: Clock, trueMs: SimMs, byMs: number, driftPpm: number): void {
  if (driftPpm !== clock.driftPpm) {
    clock.offsetMs = offsetAt(clock, trueMs)
    clock.driftPpm = driftPpm
    clock.sinceMs = trueMs
  }
  clock.offsetMs += byMs
}
