import { RateLimiter, TokenBucket } from '../../infra/rate-limiter.ts'
import type { Identity } from './admission.ts'

type Rate = readonly [burst: number, perSecond: number]

/** Message rate limits. A fast student clicks five times a second; an instructor may inspect nodes in several views. */
const MESSAGE_RATES: { readonly [Role in Identity['role']]: Rate } = { student: [60, 20], instructor: [120, 30] }
/** Rate limit for opening the instructor view, which is expensive because each new view receives the whole round. */
const VIEW_OPENINGS = { points: 30, windowS: 60 }
/** Rate limit for a student's changes of table. Each one rewrites the class record. */
const TABLE_CHANGES = { points: 10, windowS: 60 }
/** Rate limit for a student's attacks on a puzzle, each of which is replayed. A page sends only one. */
const ATTACKS = { points: 10, windowS: 60 }

/**
 * Per-user rate limits within a class. They are keyed by credential, so reconnecting or changing the device name does
 * not reset them, and users who share an IP address do not share a limit.
 */
export class UserRateLimits {
  /** Token buckets by student id or instructor rank. */
  readonly #messages = new Map<string, TokenBucket>()
  readonly #openings = new RateLimiter(VIEW_OPENINGS)
  readonly #tableChanges = new RateLimiter(TABLE_CHANGES)
  readonly #attacks = new RateLimiter(ATTACKS)

  /** Counts a message `cost` times. Returns false if it exceeds the limit. */
  takeMessage(who: Identity, nowMs: number, cost = 1): boolean {
    const key = who.role === 'instructor' ? who.rank : who.id
    const bucket = this.#messages.get(key) ?? new TokenBucket(...MESSAGE_RATES[who.role], nowMs)
    this.#messages.set(key, bucket)
    return bucket.take(nowMs, cost)
  }

  /** Counts the opening of an instructor view. Resolves to false if it exceeds the limit. */
  takeOpening(rank: 'primary' | 'co'): Promise<boolean> {
    return this.#openings.consume(rank)
  }

  /** Counts a student's change of table. Resolves to false if it exceeds the limit. */
  takeTableChange(student: string): Promise<boolean> {
    return this.#tableChanges.consume(student)
  }

  /** Counts a student's attack on a puzzle. Resolves to false if it exceeds the limit. */
  takeAttack(student: string): Promise<boolean> {
    return this.#attacks.consume(student)
  }

  /** Drops the bucket of a student who was removed from the roster. */
  forget(student: string): void {
    this.#messages.delete(student)
  }
}
