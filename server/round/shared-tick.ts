// One timer shared by all rounds on this server. Their writes then fall into the same turn of the event loop and share
// a group commit. With a timer per round, fifty rounds would cause about two hundred commits a second.

const listeners = new Set<() => void>()
const TICK_WALL_MS = 100
let timer: NodeJS.Timeout | null = null

/** Calls `listener` about every 100 ms. Returns a function that unsubscribes it. */
export function onTick(listener: () => void): () => void {
  listeners.add(listener)
  timer ??= setInterval(() => {
    for (const callback of [...listeners]) callback()
  }, TICK_WALL_MS)
  return () => {
    listeners.delete(listener)
    if (listeners.size > 0 || timer === null) return
    clearInterval(timer)
    timer = null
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
