import { unref } from '#platform'

/** Cancels a timer. It does nothing once the timer has fired or been cancelled. */
export type CancelTimer = () => void

/** The monotonic time of classes and rounds, with timers that follow it. The demo and tests advance it themselves. */
export interface Clock {
  /** Returns the time in ms since an arbitrary origin. */
  now(): number
  /** Calls `callback` once, in `ms`. */
  after(ms: number, callback: () => void): CancelTimer
  /** Calls `callback` every `ms`. */
  every(ms: number, callback: () => void): CancelTimer
}

/** Real time. Only its repeating timers keep the process alive. */
export const systemClock: Clock = {
  now: () => performance.now(),
  after(ms, callback) {
    const timer = unref(setTimeout(callback, ms))
    return () => clearTimeout(timer)
  },
  every(ms, callback) {
    const timer = setInterval(callback, ms)
    return () => clearInterval(timer)
  },
}
