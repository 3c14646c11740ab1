/**
 * Default limit per address and window. It counts failed guesses of class codes or keys, not requests, because a whole
 * classroom may share one address.
 */

const FAILURES_MAX = 60
const FAILURES_WINDOW_MS = 300_000
/** Maximum number of tracked addresses. Beyond it, the oldest is evicted. */
const ADDRESSES_MAX = 10_000

interface WindowCount {
  startMs: number
  n: number
}

/** A fixed-window rate limiter by address, for events such as failed guesses or created classes. */
export class FixedWindowLimiter {
  readonly #max: number
  readonly #windowMs: number
  readonly #onLimitReached: (address: string) => void
  readonly #counts = new Map<string, WindowCount>()

  /** `onLimitReached` is called once per window, when an address reaches the limit. */
  constructor(max = FAILURES_MAX, windowMs = FAILURES_WINDOW_MS, onLimitReached: (address: string) => void = () => {}) {
    this.#max = max
    this.#windowMs = windowMs
    this.#onLimitReached = onLimitReached
  }

  /** Returns whether the address has reached the limit in its current window. */
  isLimitReached(address: string, nowMs: number): boolean {
    const count = this.#counts.get(address)
    return count !== undefined && nowMs - count.startMs < this.#windowMs && count.n >= this.#max
  }

  record(address: string, nowMs: number): void {
    const count = this.#counts.get(address)
    if (count !== undefined && nowMs - count.startMs < this.#windowMs) {
      if (++count.n === this.#max) this.#onLimitReached(address)
      return
    }
    this.#counts.delete(address)
    this.#counts.set(address, { startMs: nowMs, n: 1 })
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
  #tokens: number
  #refilledAtMs: number

  constructor(capacity: number, perSecond: number, nowMs: number) {
    this.#capacity = capacity
    this.#perSecond = perSecond
    this.#tokens = capacity
    this.#refilledAtMs = nowMs
  }

  take(nowMs: number): boolean {
    this.#tokens = Math.min(this.#capacity, this.#tokens + ((nowMs - this.#refilledAtMs) * this.#perSecond) / 1_000)
    this.#refilledAtMs = nowMs
    if (this.#tokens < 1) return false
    this.#tokens--
    return true
  }
}
