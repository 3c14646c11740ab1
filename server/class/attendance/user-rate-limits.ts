import { TokenBucket } from '../../infra/rate-limits.ts'
import type { Identity } from './admission.ts'

type Rate = readonly [burst: number, perSecond: number]

/** Message rate limits. A fast student clicks five times a second; an instructor may inspect nodes in several views. */
const MESSAGE_RATES: { readonly [Role in Identity['role']]: Rate } = { student: [60, 20], instructor: [120, 30] }
/** Rate limit for opening the instructor view, which is expensive because each new view receives the whole round. */
const VIEW_OPENING_RATE: Rate = [30, 0.5]

/**
 * Per-user rate limits within a class. They are keyed by credential, so reconnecting or changing the device name does
 * not reset them, and users who share an IP address do not share a limit.
 */
export class UserRateLimits {
  /** Token buckets by student id or instructor rank. */
  readonly #messages = new Map<string, TokenBucket>()
  readonly #openings = new Map<string, TokenBucket>()

  /** Counts a message. Returns false if it exceeds the limit. */
  takeMessage(who: Identity, nowMs: number): boolean {
    return take(this.#messages, who.role === 'instructor' ? who.rank : who.id, MESSAGE_RATES[who.role], nowMs)
  }

  /** Counts the opening of an instructor view. Returns false if it exceeds the limit. */
  takeOpening(rank: 'primary' | 'co', nowMs: number): boolean {
    return take(this.#openings, rank, VIEW_OPENING_RATE, nowMs)
  }

  /** Drops the bucket of a student who was removed from the roster. */
  forget(student: string): void {
    this.#messages.delete(student)
  }
}

function take(buckets: Map<string, TokenBucket>, key: string, rate: Rate, nowMs: number): boolean {
  const bucket = buckets.get(key) ?? new TokenBucket(...rate, nowMs)
  buckets.set(key, bucket)
  return bucket.take(nowMs)
}
