/** Interval of the timer that detects stalls of this process. */
const BEAT_MS = 1
/** A timestamp that may be later than this says nothing about the server. */
const DOUBT_MS_MAX = 3

let last = performance.now()
let before = last

setInterval(() => {
  before = last
  last = performance.now()
}, BEAT_MS).unref()

/**
 * Returns an upper bound on how late a timestamp taken now can be. All input that was waiting at the second-to-last
 * tick has been read, so a stall of this process (garbage collection, preemption) shows up as missed ticks.
 */
export function doubtMs(nowMs: number): number {
  return nowMs - before
}

export function isDoubtful(doubt: number): boolean {
  return doubt > DOUBT_MS_MAX
}
