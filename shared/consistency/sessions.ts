import { grouped } from './grouped.ts'
import type { History, Operation } from './history.ts'
import { fewest } from './register-witness.ts'
import { INITIAL, keyOf, refuseRegisters } from './registers.ts'
import type { Registers } from './registers.ts'
import { decideSessions } from './sessions/decide.ts'
import type { SessionBreak } from './sessions/decide.ts'
import { GUARANTEES } from './sessions/edges.ts'
import type { Guarantee, VersionEdge } from './sessions/edges.ts'
import { describeSessionViolation } from './sessions/words.ts'
import { Meter } from './verdict.ts'
import type { Budget, Check, Edge, Verdict, Witness } from './verdict.ts'

/**
 * Returns the operations involved in a violation, including the writes that were read. Returns all operations if the
 * violation was found by trying every reads-from assignment.
 */
function suspectsOf({ operations }: Registers, found: SessionBreak): readonly Operation[] {
  switch (found.kind) {
    case 'thin-air':
      return [operations[found.read]!]
    case 'circle': {
      const on = new Set(found.edges.flatMap(({ from, to, first, second }) => [from, to, first, second]))
      return operations.filter((_, at) => on.has(at))
    }
    case 'no-assignment':
      return operations
  }
}

/** Returns an edge's session guarantee as a label, such as `read your writes`. */
const labelOf = ({ guarantee }: VersionEdge): string => guarantee.replaceAll('-', ' ')

/**
 * Converts a cycle of versions to edges between operations. The initial value has no write, so the read that returned
 * it takes its place.
 */
function reasonsOf({ operations }: Registers, found: SessionBreak): Edge[] {
  if (found.kind !== 'circle') return []
  const id = (at: number): number => operations[at]!.id
  const [only] = found.edges
  if (only !== undefined && only.to === INITIAL)
    return [
      { from: id(only.from), to: id(only.second), why: labelOf(only) },
      { from: id(only.second), to: id(only.from), why: 'it read the initial value' },
    ]
  if (only !== undefined && only.from === only.to)
    return [
      { from: id(only.from), to: id(only.first), why: 'its value was read there' },
      { from: id(only.first), to: id(only.from), why: labelOf(only) },
    ]
  return found.edges.map(edge => ({ from: id(edge.from), to: id(edge.to), why: labelOf(edge) }))
}

function witnessOf(
  history: History,
  key: string,
  whole: { registers: Registers; found: SessionBreak },
  chosen: ReadonlySet<Guarantee>,
  promised: string,
  meter: Meter,
): Witness {
  const { init } = history.model
  const look = (some: readonly Operation[]) => decideSessions(some, init, chosen, meter)
  // Assume no order between operations: each guarantee on its own allows some reads of a value that the client writes
  // only later, so no write can be ruled out in advance.
  const suspects = suspectsOf(whole.registers, whole.found)
  const few = fewest(
    history,
    suspects,
    () => false,
    some => look(some).verdict === 'violated',
  )
  const again = look(few)
  // If the budget runs out here, fall back to the original violation, which is larger but equally valid.
  const { operations, registers, found } =
    again.verdict === 'violated' ? { ...again, operations: few } : { ...whole, operations: suspects }
  return {
    operations,
    partition: key,
    from: [init],
    edges: reasonsOf(registers, found),
    shape: found.kind,
    sentence: describeSessionViolation(registers, found, promised),
  }
}

function check(
  title: string,
  statement: string,
  guarantees: readonly Guarantee[],
  promised: string,
  prevention: string,
): Check {
  const chosen = new Set(guarantees)
  return {
    title,
    statement,
    concept: 'session guarantees',
    prevention,
    run(history: History, budget: Budget): Verdict {
      const refused = refuseRegisters(history, 'A session guarantee')
      if (refused !== null) return { verdict: 'unknown', why: refused }
      const meter = new Meter(budget)
      let unknown = false
      for (const [key, operations] of grouped(history.operations, keyOf)) {
        const decided = decideSessions(operations, history.model.init, chosen, meter)
        if (decided.verdict === 'violated')
          return { verdict: 'violated', witness: witnessOf(history, key, decided, chosen, promised, meter) }
        if (decided.verdict === 'unknown') unknown = true
      }
      return unknown ? { verdict: 'unknown', why: UNKNOWN_WHY } : { verdict: 'fine' }
    },
  }
}

const UNKNOWN_WHY = 'Many writes have equal values, and the budget ended before all ways to tell them apart were tried.'

/**
 * The session guarantees of Terry et al. (1994), for register histories: `read` and `write`, or `get` and `put`. Other
 * operations give the verdict `unknown`.
 *
 * A session is one client. A history satisfies a guarantee if each object has an order of its versions (the initial
 * value, then its writes) such that within every session:
 * - Read your writes: if a write w precedes a read, then w <= the version read.
 * - Monotonic reads: if a read precedes another, then the version of the first <= that of the second.
 * - Monotonic writes: if a write precedes another, then the first < the second.
 * - Writes follow reads: if a read precedes a write, then the version read < the write. This forbids reading a value
 *   that the same client writes only later. So do linearizability and all causal checks, but not the other three
 *   guarantees.
 *
 * All clients share the version order, as in a store whose replicas converge. Two clients that see two writes in
 * opposite orders therefore violate monotonic reads, although causal memory allows it. A single session rarely shows a
 * violation: most are conflicts between the orders that several sessions imply. Monotonic writes alone implies no such
 * conflict, because the write orders of different clients can always be merged. It also takes a client that saw two of
 * the writes in reverse order, under monotonic reads or read your writes. The check `sessions` therefore combines all
 * four guarantees, and finds cycles through several clients such as "c1 wrote 1 and then 2, c2 read 2 and then 1".
 *
 * A read of a value that was never written violates every guarantee. An indeterminate write follows its client's
 * earlier operations and precedes nothing, because the client did not wait for it. If writes have equal values, the
 * check searches for a valid reads-from assignment until the budget runs out. With distinct values it takes linear
 * time, except that `read-your-writes` alone is quadratic at worst when clients read their own long-overwritten writes.
 */
export const sessionChecks = {
  'read-your-writes': check(
    'Read your writes',
    'A client that wrote never reads an older version.',
    ['read-your-writes'],
    'read your writes',
    'Remember the version of your last write, and read only from a copy that has it.',
  ),
  'monotonic-reads': check(
    'Monotonic reads',
    'A client never reads an older version than it has read.',
    ['monotonic-reads'],
    'monotonic reads',
    'Remember the newest version that you read, and read only from a copy that has it.',
  ),
  'monotonic-writes': check(
    'Monotonic writes',
    'The writes of a client take effect in its order.',
    ['monotonic-writes'],
    'monotonic writes',
    'Let a copy take a write only when it has the earlier writes of that session.',
  ),
  'writes-follow-reads': check(
    'Writes follow reads',
    'A write comes after the versions that its client had read.',
    ['writes-follow-reads'],
    'that writes follow reads',
    'Let a copy take a write only when it has what its session had read before.',
  ),
  sessions: check(
    'Session guarantees',
    'Each object has one order of its versions that no client sees go backwards.',
    GUARANTEES,
    'all four session guarantees',
    'Carry the versions that a session wrote and read along with its requests, and serve it only from copies that have them.',
  ),
} as const satisfies { readonly [id: string]: Check }
