import type { Json } from '#shared/util/json.ts'
import type { Operation } from '#shared/consistency/history.ts'
import { assignReads, certainReadsFrom, likelyReadsFrom } from '../reads-from.ts'
import { buildRegisterHistory } from '../registers.ts'
import type { RegisterHistory, Violated } from '../registers.ts'
import type { WitnessEdge, StepMeter } from '#shared/consistency/verdict.ts'
import { buildAccessIndex } from './graph.ts'
import type { BadPattern } from './graph.ts'
import { findBadPattern } from './patterns.ts'
import type { CausalLevel } from './patterns.ts'
import { accessesOf, patternPath } from './path.ts'
import type { PathEdge } from './path.ts'

/**
 * A violation: a read of a value that was never written, a bad pattern, or `no-assignment` if values repeat and every
 * possible reads-from relation has a bad pattern.
 */
export type CausalViolation = { kind: 'thin-air-read'; read: number } | BadPattern | { kind: 'no-assignment' }
export type CausalVerdict = { verdict: 'fine' } | { verdict: 'unknown'; why: string } | Violated<CausalViolation>

/** Memory limit for the vector clocks of one order, in 32-bit words (256 MB). Above it the verdict is `unknown`. */
const CLOCK_INT32S_MAX = 1 << 26
const BUDGET_EXHAUSTED_REASON = 'The search ran out of time.'

/**
 * Checks a register history against a consistency level. If all written values are distinct, the bad patterns decide.
 * Otherwise it searches the possible reads-from relations, and returns `unknown` if the budget runs out.
 */
export function decideCausal(
  operations: readonly Operation[],
  init: Json,
  level: CausalLevel,
  meter: StepMeter,
): CausalVerdict {
  const registers = buildRegisterHistory({ operations, model: { type: 'register', init } })
  const accessIndex = buildAccessIndex(registers)
  const thinAirRead = accessIndex.reads.find(index => registers.sources[index]!.length === 0)
  if (thinAirRead !== undefined)
    return { verdict: 'violated', registers, violation: { kind: 'thin-air-read', read: thinAirRead } }
  if (registers.operations.length * registers.lanes.length > CLOCK_INT32S_MAX)
    return {
      verdict: 'unknown',
      why: `There are too many clients for so many operations: ${registers.operations.length} operations of ${registers.lanes.length} clients, counting each unanswered write as another client.`,
    }
  const certain = certainReadsFrom(registers)
  const ambiguousReads = accessIndex.reads.filter(index => registers.sources[index]!.length > 1)
  const pattern = findBadPattern(accessIndex, certain, level, meter)
  if (pattern !== null) return { verdict: 'violated', registers, violation: pattern }
  if (!meter.step()) return { verdict: 'unknown', why: BUDGET_EXHAUSTED_REASON }
  // Try the most likely reads-from relation first, which usually makes the search unnecessary.
  if (
    ambiguousReads.length === 0 ||
    (findBadPattern(accessIndex, likelyReadsFrom(registers), level, meter) === null && meter.step())
  )
    return { verdict: 'fine' }
  const verdict = assignReads(
    registers,
    ambiguousReads,
    certain,
    readsFrom => findBadPattern(accessIndex, readsFrom, level, meter) !== null,
    meter,
  )
  switch (verdict) {
    case 'fine':
      return { verdict }
    case 'unknown':
      return { verdict, why: BUDGET_EXHAUSTED_REASON }
    case 'violated':
      return { verdict, registers, violation: { kind: 'no-assignment' } }
  }
}

/** Returns the operations that a violation depends on. For `no-assignment`, that is all of them. */
export function involvedOperations({ operations }: RegisterHistory, violation: CausalViolation): readonly Operation[] {
  if (violation.kind === 'no-assignment') return operations
  if (violation.kind === 'thin-air-read') return [operations[violation.read]!]
  const involved = accessesOf(violation)
  return operations.filter((_, index) => involved.has(index))
}

/** The arrow label for each kind of edge. */
const EDGE_LABELS: { readonly [why in PathEdge['reason']]: string } = {
  session: 'the same client, in order',
  'reads-from': 'its value was read there',
  overwritten: 'known to the reader of the other',
  missed: 'it did not see that write',
}

/**
 * Converts the pattern's path into the cycle of edges that a witness shows. For a stale read, the cycle is closed by an
 * edge from the read to the newer write that it missed.
 */
export function toWitnessEdges({ operations }: RegisterHistory, violation: CausalViolation): WitnessEdge[] {
  if (violation.kind === 'no-assignment' || violation.kind === 'thin-air-read') return []
  const edges: WitnessEdge[] = patternPath(violation).map(({ from, to, reason }) => ({
    from: operations[from]!.id,
    to: operations[to]!.id,
    why: EDGE_LABELS[reason],
  }))
  const last = edges.at(-1)
  const first = edges[0]
  if (last === undefined || first === undefined || last.to === first.from) return edges
  // A `write-co-read` path runs from the write that was read, through the newer write, to the read. The cycle starts at
  // the newer write.
  const from =
    violation.kind === 'write-co-read' ? edges.findIndex(edge => edge.from === operations[violation.newer]!.id) : 0
  return [...edges.slice(from), { from: last.to, to: edges[from]!.from, why: EDGE_LABELS.missed }]
}
