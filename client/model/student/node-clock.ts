import type { ClockMs } from '#shared/sim/model/types.ts'

/**
 * A node's local clock as shown to its student. It is synchronised at every step and extrapolated in between. It never
 * runs backwards within a round, even if a step arrives late.
 */
export interface NodeClock {
  /** Records the clock value that the node reported. */
  sync(clockMs: ClockMs, pageMs: number): void
  /** Sets the speed from now on; 0 stops the clock. */
  setSpeed(speed: number, pageMs: number): void
  /** Lets the clock go back, to no less than `minMs`, for a new round or a seek. */
  reset(minMs: ClockMs): void
  at(pageMs: number): ClockMs
}

export function createNodeClock(): NodeClock {
  let syncedMs = 0
  let syncedAtPageMs = 0
  let speed = 0
  let displayedMs = 0
  const extrapolate = (pageMs: number): ClockMs => syncedMs + Math.max(0, pageMs - syncedAtPageMs) * speed
  return {
    sync(clockMs, pageMs) {
      syncedMs = clockMs
      syncedAtPageMs = pageMs
    },
    setSpeed(next, pageMs) {
      syncedMs = extrapolate(pageMs)
      syncedAtPageMs = pageMs
      speed = next
    },
    reset(minMs) {
      displayedMs = minMs
    },
    at(pageMs) {
      displayedMs = Math.max(displayedMs, Math.round(extrapolate(pageMs)))
      return displayedMs
    },
  }
}
