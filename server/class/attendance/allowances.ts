import { TokenBucket } from '../../infra/rate-limits.ts'
import type { Who } from './admission.ts'

type Rate = readonly [atOnce: number, perSecond: number]

/** A quick hand clicks five times a second. An instructor may have several cockpits that look into nodes. */
const MESSAGES: { readonly [Role in Who['role']]: Rate } = { student: [60, 20], host: [120, 30] }
/** A cockpit that opens is told the whole round. */
const COCKPIT_OPENINGS: Rate = [30, 0.5]

/**
 * How much each person of a class may ask for. It goes by their key: a new line or another name of a page renews
 * nothing, and those who share an address share no limit.
 */
export class Allowances {
  /** By a student's id, or an instructor's rank. */
  readonly #messages = new Map<string, TokenBucket>()
  readonly #openings = new Map<string, TokenBucket>()

  /** Counts a message; false when it is one too many. */
  takeMessage(who: Who, nowMs: number): boolean {
    return take(this.#messages, who.role === 'host' ? who.rank : who.id, MESSAGES[who.role], nowMs)
  }

  /** Counts a cockpit that opens; false when it is one too many. */
  takeOpening(rank: 'host' | 'co', nowMs: number): boolean {
    return take(this.#openings, rank, COCKPIT_OPENINGS, nowMs)
  }

  /** A student is off the list. */
  forget(student: string): void {
    this.#messages.delete(student)
  }
}

function take(buckets: Map<string, TokenBucket>, key: string, rate: Rate, nowMs: number): boolean {
  const bucket = buckets.get(key) ?? new TokenBucket(...rate, nowMs)
  buckets.set(key, bucket)
  return bucket.take(nowMs)
}
