import { setMaxListeners } from 'node:events'
import { setTimeout as delay } from 'node:timers/promises'

const TICK_MS = 50

/** The real time of one run. Stopping it cancels all timers and waits, which is how any part ends the run. */
export class RunClock {
  private readonly startMs = performance.now()
  private readonly controller = new AbortController()
  private readonly timers = new Set<NodeJS.Timeout>()
  private nextTickMs = 0
  private pastLagMs = 0

  /** Aborted when the run stops, with the first reason that was given. */
  readonly signal = this.controller.signal

  constructor() {
    setMaxListeners(0, this.signal)
    this.tick()
  }

  /** Whole milliseconds since the run began. */
  get nowMs(): number {
    return Math.floor(performance.now() - this.startMs)
  }

  /** The total time for which timers, and thus deliveries, have been late because the machine was busy. */
  get lagMs(): number {
    return this.pastLagMs + Math.max(0, this.nowMs - this.nextTickMs)
  }

  private tick(): void {
    this.pastLagMs = this.lagMs
    this.nextTickMs = this.nowMs + TICK_MS
    this.after(TICK_MS, () => this.tick())
  }

  /** Runs an event's handler unless the run has stopped. If the handler throws, the run stops with that error. */
  guard(handler: () => void): void {
    if (this.signal.aborted) return
    try {
      handler()
    } catch (error) {
      this.stop(error)
    }
  }

  /** Runs a handler later, as `guard` does. */
  after(ms: number, handler: () => void): void {
    if (this.signal.aborted) return
    const timer = setTimeout(() => {
      this.timers.delete(timer)
      this.guard(handler)
    }, ms)
    this.timers.add(timer)
  }

  /** Waits for `ms` plus any lag, so that a stalled machine takes no time from the nodes. Rejects if the run stops. */
  async sleep(ms: number): Promise<void> {
    const endMs = this.nowMs - this.lagMs + ms
    for (let leftMs = ms; leftMs > 0; leftMs = endMs - (this.nowMs - this.lagMs))
      await delay(leftMs, undefined, { signal: this.signal })
  }

  stop(reason?: unknown): void {
    this.controller.abort(reason)
    for (const timer of this.timers) clearTimeout(timer)
  }
}
