import { UNASSIGNED } from './registers.ts'
import type { RegisterHistory } from './registers.ts'
import type { StepMeter } from '#shared/consistency/verdict.ts'

/**
 * For each operation, the index of the write that it read from, `INITIAL` or `UNASSIGNED`. Writes are always
 * `UNASSIGNED`.
 */
export type ReadsFrom = Int32Array

/** Assigns the reads that have exactly one candidate write, and leaves the others `UNASSIGNED`. */
export function certainReadsFrom({ sources }: RegisterHistory): ReadsFrom {
  return Int32Array.from(sources, from => (from.length === 1 ? from[0]! : UNASSIGNED))
}

/** Assigns every read to its most likely write. */
export function likelyReadsFrom({ sources }: RegisterHistory): ReadsFrom {
  return Int32Array.from(sources, from => from[0] ?? UNASSIGNED)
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
  { sources }: RegisterHistory,
  reads: readonly number[],
  assignment: ReadsFrom,
  violates: (assignment: ReadsFrom) => boolean,
  meter: StepMeter,
): 'fine' | 'violated' | 'unknown' {
  const isViolated = violates(assignment)
  if (!meter.step()) return 'unknown'
  if (isViolated) return 'violated'
  // The candidate that each read tries next. An explicit stack, because recursion could overflow on a long history.
  const next = reads.map(() => 0)
  let index = 0
  for (let stride = 1; index < reads.length;) {
    const end = Math.min(reads.length, index + stride)
    if (next[index]! >= sources[reads[index]!]!.length) {
      assignment[reads[index]!] = UNASSIGNED
      next[index] = 0
      if (index === 0) return 'violated'
      index--
      next[index]!++
      stride = 1
      continue
    }
    for (let position = index; position < end; position++)
      assignment[reads[position]!] = sources[reads[position]!]![next[position]!]!
    const isViolatedNow = violates(assignment)
    if (!meter.step()) return 'unknown'
    if (!isViolatedNow) {
      index = end
      stride *= 2
    } else if (end - index === 1) next[index]!++
    else {
      for (let position = index; position < end; position++) assignment[reads[position]!] = UNASSIGNED
      stride = (end - index) >> 1
    }
  }
  return 'fine'
}
