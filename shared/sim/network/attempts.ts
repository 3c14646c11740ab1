import type { Attempts } from '../model/world.ts'
import { ATTEMPTS_MAX } from '../model/limits.ts'

const BUCKETS = 64
const BUCKET_LENGTH_MAX = (2 * ATTEMPTS_MAX) / BUCKETS

export function noAttempts(): Attempts {
  const attempts: Attempts = []
  for (let bucket = 0; bucket < BUCKETS; bucket++) attempts.push([])
  return attempts
}

/** Increments and returns the attempt count for the 32-bit `hash`. A full bucket evicts its older half. */
export function countAttempt(attempts: Attempts, hash: number): number {
  const bucket = attempts[hash & (BUCKETS - 1)] as number[]
  // Search backwards, because a retransmission usually repeats a recent message.
  for (let at = bucket.length - 2; at >= 0; at -= 2) {
    if (bucket[at] !== hash) continue
    const count = (bucket[at + 1] as number) + 1
    bucket[at + 1] = count
    return count
  }
  if (bucket.length >= BUCKET_LENGTH_MAX) bucket.splice(0, BUCKET_LENGTH_MAX >> 1)
  bucket.push(hash, 1)
  return 1
}
