import { nextTurn } from '#platform'
import type { CancelTimer, Clock } from '../infra/clock.ts'

/** The clock advances in steps of this length, so that a class takes the same course at any real speed. */
export const TICK_MS = 50
/** A server's monotonic clock does not start at 0 either, and some code uses 0 for "long ago". */
const START_MS = 1_000_000

/** Has the part of Node's `Timeout` that the server uses. */
interface Timer {
  atMs: number
  readonly callback: () => void
  /** Null for a timer that fires once. */
  readonly intervalMs: number | null
  unref(): Timer
}

/** A clock that advances only when it is told to, with timers that follow it. */
export class ManualClock implements Clock {
  nowMs = START_MS
  readonly #timers = new Set<Timer>()
  readonly #immediates: (() => void)[] = []

  now(): number {
    return this.nowMs
  }

  after(ms: number, callback: () => void): CancelTimer {
    const timer = this.#start(callback, ms, null)
    return () => void this.#timers.delete(timer)
  }

  every(ms: number, callback: () => void): CancelTimer {
    const timer = this.#start(callback, ms, ms)
    return () => void this.#timers.delete(timer)
  }

  #start(callback: () => void, ms: number, intervalMs: number | null): Timer {
    const timer: Timer = { atMs: this.nowMs + ms, callback, intervalMs, unref: () => timer }
    this.#timers.add(timer)
    return timer
  }

  /**
   * Replaces the timer functions of the global scope, which in a Web Worker belongs to the demo class alone. Returns a
   * function that restores them.
   */
  install(): () => void {
    const { setTimeout, setInterval, setImmediate, clearTimeout, clearInterval } = globalThis
    const clear = (timer: Timer): void => void this.#timers.delete(timer)
    Object.assign(globalThis, {
      setTimeout: (callback: () => void, ms = 0) => this.#start(callback, ms, null),
      setInterval: (callback: () => void, ms: number) => this.#start(callback, ms, ms),
      setImmediate: (callback: () => void) => void this.#immediates.push(callback),
      clearTimeout: clear,
      clearInterval: clear,
    })
    return () => void Object.assign(globalThis, { setTimeout, setInterval, setImmediate, clearTimeout, clearInterval })
  }

  /** Advances by `ms` and fires the timers that are due. Resolves once the work that they started is done. */
  async tick(ms = TICK_MS): Promise<void> {
    this.nowMs += ms
    for (const timer of [...this.#timers]) {
      if (timer.atMs > this.nowMs || !this.#timers.has(timer)) continue
      if (timer.intervalMs === null) this.#timers.delete(timer)
      else timer.atMs += timer.intervalMs
      timer.callback()
    }
    await this.settle()
  }

  /** Lets pending promises and `setImmediate` callbacks run, without advancing. */
  async settle(): Promise<void> {
    await nextTurn()
    while (this.#immediates.length > 0) {
      for (const callback of this.#immediates.splice(0)) callback()
      await nextTurn()
    }
  }
}
