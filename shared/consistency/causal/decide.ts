import type { Json } from '../../sim/model/json.ts'
import type { Operation } from '../history.ts'
import { assignReads, certainReads, likelyReads } from '../reads-from.ts'
import { registersOf } from '../registers.ts'
import type { Registers } from '../registers.ts'
import type { Edge, Meter } from '../verdict.ts'
import { layoutOf } from './graph.ts'
import { badPattern } from './patterns.ts'
import type { Level } from './patterns.ts'
import type { BadPattern } from './bad-pattern.ts'
import { accessesOf, wayOf } from './way.ts'
import type { Step } from './way.ts'

/**
 * A violation: a read of a value that was never written, a bad pattern, or `no-assignment` if values repeat and every
 * possible reads-from relation has a bad pattern.
 */
export type CausalBreak = { kind: 'thin-air-read'; read: number } | BadPattern | { kind: 'no-assignment' }
export type CausalVerdict =
  | { verdict: 'fine' }
  | { verdict: 'unknown'; why: string }
  | { verdict: 'violated'; registers: Registers; found: CausalBreak }

/** Memory limit for the vector clocks of one order, in 32-bit words (256 MB). Above it the verdict is `unknown`. */
const CLOCK_INT32S_MAX = 1 << 26
const BUDGET_WHY = 'The budget ended before the search did.'

/**
 * Checks a register history against a consistency level. If all written values are distinct, the bad patterns decide.
 * Otherwise it searches the possible reads-from relations, and returns `unknown` if the budget runs out.
 */
export function decideCausal(operations: readonly Operation[], init: Json, level: Level, meter: Meter): CausalVerdict {
  const registers = registersOf({ operations, model: { type: 'register', init } })
  const layout = layoutOf(registers)
  const thin = layout.reads.find(at => registers.sources[at]!.length === 0)
  if (thin !== undefined) return { verdict: 'violated', registers, found: { kind: 'thin-air-read', read: thin } }
  if (registers.operations.length * registers.lanes.length > CLOCK_INT32S_MAX)
    return {
      verdict: 'unknown',
      why: `There are too many clients for so many operations: ${registers.operations.length} operations of ${registers.lanes.length} clients, each unanswered write counted as one more.`,
    }
  const certain = certainReads(registers)
  const open = layout.reads.filter(at => registers.sources[at]!.length > 1)
  const broken = badPattern(layout, certain, level, meter)
  if (broken !== null) return { verdict: 'violated', registers, found: broken }
  if (!meter.step()) return { verdict: 'unknown', why: BUDGET_WHY }
  // Try the most likely reads-from relation first, which usually makes the search unnecessary.
  if (open.length === 0 || (badPattern(layout, likelyReads(registers), level, meter) === null && meter.step()))
    return { verdict: 'fine' }
  const verdict = assignReads(
    registers,
    open,
    certain,
    readsFrom => badPattern(layout, readsFrom, level, meter) !== null,
    meter,
  )
  switch (verdict) {
    case 'fine':
      return { verdict }
    case 'unknown':
      return { verdict, why: BUDGET_WHY }
    case 'violated':
      return { verdict, registers, found: { kind: 'no-assignment' } }
  }
}

/** Returns the operations that a violation depends on. For `no-assignment`, that is all of them. */
export function suspectsOf({ operations }: Registers, found: CausalBreak): readonly Operation[] {
  if (found.kind === 'no-assignment') return operations
  if (found.kind === 'thin-air-read') return [operations[found.read]!]
  const on = accessesOf(found)
  return operations.filter((_, at) => on.has(at))
}

/** The arrow label for each kind of edge. */
const REASONS: { readonly [why in Step['why']]: string } = {
  session: 'the same client, in order',
  'reads-from': 'its value was read there',
  overwritten: 'known to who read the other',
  missed: 'it did not see that write',
}

/**
 * Converts the pattern's path into the cycle of edges that a witness shows. For a stale read, the cycle is closed by an
 * edge from the read to the newer write that it missed.
 */
export function reasonsOf({ operations }: Registers, found: CausalBreak): Edge[] {
  if (found.kind === 'no-assignment' || found.kind === 'thin-air-read') return []
  const edges: Edge[] = wayOf(found).map(({ from, to, why }) => ({
    from: operations[from]!.id,
    to: operations[to]!.id,
    why: REASONS[why],
  }))
  const last = edges.at(-1)
  const first = edges[0]
  if (last === undefined || first === undefined || last.to === first.from) return edges
  // A `write-co-read` path runs from the write that was read, through the newer write, to the read. The cycle starts at
  // the newer write.
  const from = found.kind === 'write-co-read' ? edges.findIndex(edge => edge.from === operations[found.newer]!.id) : 0
  return [...edges.slice(from), { from: last.to, to: edges[from]!.from, why: REASONS.missed }]
}
