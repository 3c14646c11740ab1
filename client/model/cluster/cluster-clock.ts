import type { SimMs } from '#shared/sim/model/types.ts'

/** Longest extrapolation past the last server update, in wall-clock ms. After that the displayed time stops. */
export const EXTRAPOLATION_MS_MAX = 1_500
/** Backward steps smaller than this, in simulated ms, are treated as network jitter and ignored. */
const JITTER_MS_MAX = 1_000

/**
 * Estimates a cluster's simulated time between server updates. The caller passes in the wall-clock time. While the
 * simulation is paused, it returns exactly the last time received.
 */
export interface ClusterClock {
  /** Records the simulated time that the server reported. */
  sync(simMs: SimMs, wallMs: number): void
  /** Sets the simulated ms per wall-clock ms; 0 while paused. */
  setSpeed(speed: number, wallMs: number): void
  at(wallMs: number): SimMs
}

export function createClusterClock(simMs: SimMs, wallMs: number): ClusterClock {
  let base = { simMs, wallMs }
  let speed = 0
  let displayedMs = simMs
  const extrapolate = (now: number): SimMs =>
    base.simMs + Math.min(Math.max(0, now - base.wallMs), EXTRAPOLATION_MS_MAX) * speed
  return {
    sync(serverMs, now) {
      base = { simMs: serverMs, wallMs: now }
    },
    setSpeed(next, now) {
      if (next === speed) return
      if (speed !== 0) base = { simMs: extrapolate(now), wallMs: now }
      else base.wallMs = now
      speed = next
    },
    at(now) {
      const value = extrapolate(now)
      if (speed === 0 || value > displayedMs || value < displayedMs - JITTER_MS_MAX) displayedMs = value
      return displayedMs
    },
  }
}
