// One timer shared by all rounds on this server. Their writes then fall into the same turn of the event loop and share
// a group commit. With a timer per round, fifty rounds would cause about two hundred commits a second.

import type { CancelTimer, Clock } from '../infra/clock.ts'

const TICK_WALL_MS = 100
const ticks = new Map<Clock, { listeners: Set<() => void>; cancel: CancelTimer }>()

/** Calls `listener` about every 100 ms. Returns a function that unsubscribes it. */
export function onTick(clock: Clock, listener: () => void): () => void {
  const tick = ticks.get(clock) ?? {
    listeners: new Set<() => void>(),
    cancel: clock.every(TICK_WALL_MS, (): void => {
      for (const callback of [...tick.listeners]) callback()
    }),
  }
  ticks.set(clock, tick)
  tick.listeners.add(listener)
  return () => {
    if (!tick.listeners.delete(listener) || tick.listeners.size > 0) return
    tick.cancel()
    ticks.delete(clock)
  }
}

/**
 * Returns a function that says whether periodic work is due at a wall time in ms: at the first call, and then once per
 * interval. The intervals count from that first call. If they counted from the last run, every stall of the server
 * would move more rounds' work into the same tick, where it would stay.
 */
export function createSchedule(intervalMs: number): (wallMs: number) => boolean {
  let dueMs: number | null = null
  return wallMs => {
    dueMs ??= wallMs
    if (wallMs < dueMs) return false
    dueMs += intervalMs * (1 + Math.floor((wallMs - dueMs) / intervalMs))
    return true
  }
}
