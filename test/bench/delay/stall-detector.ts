/** Interval of the timer that detects stalls of this process. */
const TICK_MS = 1
/** A timestamp that may be later than this says nothing about the server. */
const UNCERTAINTY_MS_MAX = 3

let lastTickMs = performance.now()
let previousTickMs = lastTickMs

setInterval(() => {
  previousTickMs = lastTickMs
  lastTickMs = performance.now()
}, TICK_MS).unref()

/**
 * Returns an upper bound on how late a timestamp taken now can be. All input that was waiting at the second-to-last
 * tick has been read, so a stall of this process (garbage collection, preemption) shows up as missed ticks.
 */
export function timestampUncertaintyMs(nowMs: number): number {
  return nowMs - previousTickMs
}

export function isUnreliable(uncertaintyMs: number): boolean {
  return uncertaintyMs > UNCERTAINTY_MS_MAX
}
