import { RateLimiter, TokenBucket } from '../../infra/rate-limiter.ts'
import type { Identity } from './admission.ts'

type Rate = readonly [burst: number, perSecond: number]

/** Message rate limits. A fast student clicks five times a second; an instructor may inspect nodes in several views. */
const MESSAGE_RATES: { readonly [Role in Identity['role']]: Rate } = { student: [60, 20], instructor: [120, 30] }
/**
 * Rate limits for the inputs that a recording stores for good. No person keeps up these rates, and at the rate of
 * messages, fake students would soon fill the storage.
 */
const INPUT_RATES = { act: [300, 2], answer: [30, 0.2] } as const satisfies Record<string, Rate>
/** Rate limit for opening the instructor view, which is expensive because each new view receives the whole round. */
const VIEW_OPENINGS = { points: 30, windowS: 60 }
/** Rate limit for a student's changes of table. Each one rewrites the class record. */
const TABLE_CHANGES = { points: 10, windowS: 60 }
/** Rate limit for a student's attacks on a puzzle, each of which is replayed. A page sends only one. */
const ATTACKS = { points: 10, windowS: 60 }
/** Rate limit for a student's votes in a challenge, each of which goes to their whole cluster. */
const PROPOSALS = { points: 30, windowS: 60 }

function bucketIn(buckets: Map<string, TokenBucket>, key: string, rate: Rate, nowMs: number): TokenBucket {
  const bucket = buckets.get(key) ?? new TokenBucket(...rate, nowMs)
  buckets.set(key, bucket)
  return bucket
}

/**
 * Per-user rate limits within a class. They are keyed by credential, so reconnecting or changing the device name does
 * not reset them, and users who share an IP address do not share a limit.
 */
export class UserRateLimits {
  /** Token buckets by student id or instructor rank. */
  readonly #messages = new Map<string, TokenBucket>()
  /** Token buckets by kind of input and student id. */
  readonly #inputs = { act: new Map<string, TokenBucket>(), answer: new Map<string, TokenBucket>() }
  readonly #openings = new RateLimiter(VIEW_OPENINGS)
  readonly #tableChanges = new RateLimiter(TABLE_CHANGES)
  readonly #attacks = new RateLimiter(ATTACKS)
  readonly #proposals = new RateLimiter(PROPOSALS)

  /** Counts a message `cost` times. Returns false if it exceeds the limit. */
  takeMessage(who: Identity, nowMs: number, cost = 1): boolean {
    const key = who.role === 'instructor' ? who.rank : who.id
    return bucketIn(this.#messages, key, MESSAGE_RATES[who.role], nowMs).take(nowMs, cost)
  }

  /** Counts a student's action or answer. Returns false if it exceeds the limit. */
  takeInput(kind: keyof typeof INPUT_RATES, student: string, nowMs: number): boolean {
    return bucketIn(this.#inputs[kind], student, INPUT_RATES[kind], nowMs).take(nowMs)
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

  /** Counts a student's vote in a challenge. Resolves to false if it exceeds the limit. */
  takeProposal(student: string): Promise<boolean> {
    return this.#proposals.consume(student)
  }

  /** Drops the buckets of a student who was removed from the roster. */
  forget(student: string): void {
    for (const buckets of [this.#messages, ...Object.values(this.#inputs)]) buckets.delete(student)
  }
}
