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
