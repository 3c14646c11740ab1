import type { AttemptCounters } from '../model/world.ts'
import { ATTEMPT_COUNTERS_MAX } from '../model/limits.ts'

const BUCKETS = 64
const BUCKET_LENGTH_MAX = (2 * ATTEMPT_COUNTERS_MAX) / BUCKETS

export function createAttemptCounters(): AttemptCounters {
  const attempts: AttemptCounters = []
  for (let bucket = 0; bucket < BUCKETS; bucket++) attempts.push([])
  return attempts
}

/**
 * Counts one more attempt to send the message with this 32-bit `hash`, and returns the new count. A full bucket evicts
 * its older half.
 */
export function countAttempt(attempts: AttemptCounters, hash: number): number {
  const bucket = attempts[hash & (BUCKETS - 1)] as number[]
  // Search backwards, because a retransmission usually repeats a recent message.
  for (let index = bucket.length - 2; index >= 0; index -= 2) {
    if (bucket[index] !== hash) continue
    const count = (bucket[index + 1] as number) + 1
    bucket[index + 1] = count
    return count
  }
  if (bucket.length >= BUCKET_LENGTH_MAX) bucket.splice(0, BUCKET_LENGTH_MAX >> 1)
  bucket.push(hash, 1)
  return 1
}
