/** Default limit per address and window. It counts failed guesses, not requests, because a class shares one address. */

const FAILURES_MAX = 60
const FAILURES_WINDOW_MS = 300_000
/** Maximum number of tracked addresses. Beyond it, the oldest is evicted. */
const ADDRESSES_MAX = 10_000

interface Count {
  from: number
  n: number
}

/** A fixed-window rate limiter by address, for events such as failed guesses or created classes. */
export class WindowCounter {
  readonly #max: number
  readonly #windowMs: number
  readonly #reached: (address: string) => void
  readonly #counts = new Map<string, Count>()

  /** `onLimitReached` is called once per window, when an address reaches the limit. */
  constructor(max = FAILURES_MAX, windowMs = FAILURES_WINDOW_MS, reached: (address: string) => void = () => {}) {
    this.#max = max
    this.#windowMs = windowMs
    this.#reached = reached
  }

  /** Returns whether the address has reached the limit in its current window. */
  isOver(address: string, nowMs: number): boolean {
    const count = this.#counts.get(address)
    return count !== undefined && nowMs - count.from < this.#windowMs && count.n >= this.#max
  }

  note(address: string, nowMs: number): void {
    const count = this.#counts.get(address)
    if (count !== undefined && nowMs - count.from < this.#windowMs) {
      if (++count.n === this.#max) this.#reached(address)
      return
    }
    this.#counts.delete(address)
    this.#counts.set(address, { from: nowMs, n: 1 })
    if (this.#counts.size > ADDRESSES_MAX)
      for (const oldest of this.#counts.keys()) {
        this.#counts.delete(oldest)
        break
      }
  }
}

/** A token bucket that holds `capacity` tokens and is refilled at `perSecond`. It starts full. */
export class TokenBucket {
  readonly #capacity: number
  readonly #perSecond: number
  #left: number
  #atMs: number

  constructor(capacity: number, perSecond: number, nowMs: number) {
    this.#capacity = capacity
    this.#perSecond = perSecond
    this.#left = capacity
    this.#atMs = nowMs
  }

  take(nowMs: number): boolean {
    this.#left = Math.min(this.#capacity, this.#left + ((nowMs - this.#atMs) * this.#perSecond) / 1_000)
    this.#atMs = nowMs
    if (this.#left < 1) return false
    this.#left--
    return true
  }
}
