import { OPEN } from './registers.ts'
import type { Registers } from './registers.ts'
import type { Meter } from './verdict.ts'

/**
 * For each operation, the index of the write that it read from, `INITIAL` or `UNASSIGNED`. Writes are always
 * `UNASSIGNED`.
 */
export type ReadsFrom = Int32Array

/** Assigns the reads that have exactly one candidate write, and leaves the others `UNASSIGNED`. */
export function certainReads({ sources }: Registers): ReadsFrom {
  return Int32Array.from(sources, from => (from.length === 1 ? from[0]! : OPEN))
}

/** Assigns every read to its most likely write. */
export function likelyReads({ sources }: Registers): ReadsFrom {
  return Int32Array.from(sources, from => from[0] ?? OPEN)
}

/**
 * Searches by backtracking for an assignment of `reads` to their candidate writes that causes no violation. Modifies
 * `assignment`. Takes exponential time at worst, bounded by the meter.
 *
 * `violates` returns whether a partial assignment is already a violation, ignoring unassigned reads, and charges its
 * own cost to the meter. Assigning more reads never removes a violation, so such a branch is pruned. For the same
 * reason, reads can be assigned in batches: the batch size doubles after each success and halves to locate a violation.
 * The search explores the same assignments as it would one read at a time.
 */
export function assignReads(
  { sources }: Registers,
  reads: readonly number[],
  given: ReadsFrom,
  breaks: (given: ReadsFrom) => boolean,
  meter: Meter,
): 'fine' | 'violated' | 'unknown' {
  const broken = breaks(given)
  if (!meter.step()) return 'unknown'
  if (broken) return 'violated'
  // The candidate that each read tries next. An explicit stack, because recursion could overflow on a long history.
  const next = reads.map(() => 0)
  let at = 0
  for (let stride = 1; at < reads.length;) {
    const end = Math.min(reads.length, at + stride)
    if (next[at]! >= sources[reads[at]!]!.length) {
      given[reads[at]!] = OPEN
      next[at] = 0
      if (at === 0) return 'violated'
      at--
      next[at]!++
      stride = 1
      continue
    }
    for (let one = at; one < end; one++) given[reads[one]!] = sources[reads[one]!]![next[one]!]!
    const breaksNow = breaks(given)
    if (!meter.step()) return 'unknown'
    if (!breaksNow) {
      at = end
      stride *= 2
    } else if (end - at === 1) next[at]!++
    else {
      for (let one = at; one < end; one++) given[reads[one]!] = OPEN
      stride = (end - at) >> 1
    }
  }
  return 'fine'
}
