import { setImmediate as nextTurn } from 'node:timers/promises'
import { ManualClock, TICK_MS } from '#server/demo/clock.ts'
import type { Store } from '#server/store/types.ts'

/** Longer than any round at normal speed. */
const ADVANCE_MS_MAX = 40 * 60_000

/**
 * The time of a test's classes, which stands still unless the test advances it. A round therefore takes the same course
 * on a machine of any speed. The countdowns of its pages stand still too. Sockets, rate limits and the pages' timers
 * keep real time.
 */
export class TestClock extends ManualClock {
  readonly #pending = new Set<Promise<unknown>>()

  /** Keeps the clock from advancing until `work` has settled, so that the work takes no time. */
  waitFor(work: Promise<unknown>): void {
    const forget = (): void => void this.#pending.delete(work)
    this.#pending.add(work)
    work.then(forget, forget)
  }

  /** Makes the writes to a store's log take no time. A round would otherwise fall behind while it waits for them. */
  waitForWrites(store: Store): Store {
    const append = store.append.bind(store)
    store.append = (...args) => {
      const written = append(...args)
      this.waitFor(written)
      return written
    }
    return store
  }

  override async settle(): Promise<void> {
    do {
      await Promise.allSettled(this.#pending)
      // The server sends its updates in one turn of the event loop, and the test's sockets read them in the next.
      await nextTurn()
      await nextTurn()
    } while (this.#pending.size > 0)
  }

  /** Advances by `ms` of wall time. A round advances by that times its speed. */
  async advance(ms: number): Promise<void> {
    await this.settle()
    for (let leftMs = ms; leftMs > 0; leftMs -= TICK_MS) await this.tick(Math.min(leftMs, TICK_MS))
  }

  /**
   * Advances until `probe` returns something other than undefined, null or false. Throws, naming `what`, if it never
   * does. Probe the facts or messages that a connection has received: a page and the lobby state lag in real time.
   */
  async advanceUntil<T>(
    what: string,
    probe: () => T | undefined | null | false | Promise<T | undefined | null | false>,
    stepMs = TICK_MS,
  ): Promise<T> {
    for (let elapsedMs = 0; elapsedMs <= ADVANCE_MS_MAX; elapsedMs += stepMs) {
      const value = await probe()
      if (value !== undefined && value !== null && value !== false) return value
      await this.advance(stepMs)
    }
    throw new Error(`advanced the clock in vain for ${what}`)
  }
}
