import { RateLimiterMemory } from 'rate-limiter-flexible'

/** Maximum number of keys per limiter. The library holds each key, and a timer, until its window ends. */
const KEYS_MAX = 10_000

export interface RateLimit {
  /** The points that one key may use in a window. */
  readonly points: number
  readonly windowS: number
}

/**
 * A fixed-window limit by key: `rate-limiter-flexible` with bounded memory. Beyond `KEYS_MAX` keys, the least recently
 * used one is forgotten.
 */
export class RateLimiter {
  readonly #counts: RateLimiterMemory
  /** In order of last use. */
  readonly #keys = new Set<string>()

  constructor({ points, windowS }: RateLimit) {
    this.#counts = new RateLimiterMemory({ points, duration: windowS })
  }

  /**
   * Checks and counts in one step, before it returns. Resolves to whether the key had any points left. With 0 points it
   * only checks.
   */
  async consume(key: string, points = 1): Promise<boolean> {
    if (points === 0) return ((await this.#counts.get(key))?.remainingPoints ?? 1) > 0
    this.#touch(key)
    // `penalty` counts as `consume` does, but does not reject over the limit.
    const { consumedPoints } = await this.#counts.penalty(key, points)
    return consumedPoints - points < this.#counts.points
  }

  /** Gives back a point that was consumed for something that did not happen. */
  async refund(key: string): Promise<void> {
    const { consumedPoints } = await this.#counts.reward(key)
    // The point belonged to a window that has ended.
    if (consumedPoints < 0) await this.#counts.penalty(key)
  }

  #touch(key: string): void {
    this.#keys.delete(key)
    this.#keys.add(key)
    const [oldest] = this.#keys.size > KEYS_MAX ? this.#keys : []
    if (oldest === undefined) return
    this.#keys.delete(oldest)
    void this.#counts.delete(oldest)
  }
}

/**
 * A limit on WebSocket frames: a bucket that holds `capacity` tokens, starts full and is refilled at `perSecond`.
 *
 * All other limits use `RateLimiter`. Frames cannot, because its answer is asynchronous: a frame must be handled or
 * refused before the events that follow it on its connection, including those that Colyseus and `ws` handle themselves.
 */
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

  /** Takes `count` tokens. Returns false if there are fewer. */
  take(nowMs: number, count = 1): boolean {
    this.#tokens = Math.min(this.#capacity, this.#tokens + ((nowMs - this.#refilledAtMs) * this.#perSecond) / 1_000)
    this.#refilledAtMs = nowMs
    if (this.#tokens < count) return false
    this.#tokens -= count
    return true
  }
}
