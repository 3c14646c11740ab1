import { describeOperation, describeWithoutClient, formatKey } from '#shared/consistency/linearizable/explain/format.ts'
import { groupBy } from '#shared/util/group-by.ts'
import type { History, Operation } from '#shared/consistency/history.ts'
import { INITIAL, isRead, keyOf, minimiseRegisterWitness, registerUnsupportedReason } from './registers.ts'
import type { RegisterHistory, Violated } from './registers.ts'
import { decideSessions } from './sessions/decide.ts'
import type { SessionViolation } from './sessions/decide.ts'
import { SESSION_GUARANTEES } from './sessions/edges.ts'
import type { SessionGuarantee, VersionEdge } from './sessions/edges.ts'
import { StepMeter } from '#shared/consistency/verdict.ts'
import type { SearchBudget, ConsistencyCheck, WitnessEdge, Verdict, Witness } from '#shared/consistency/verdict.ts'
import { capitalize } from '#shared/i18n/format.ts'
import { describeByClient, formatAccessValue } from './describe.ts'

/**
 * Returns the operations involved in a violation, including the writes that were read. Returns all operations if the
 * violation was found by trying every reads-from assignment.
 */
function involvedOperations({ operations }: RegisterHistory, violation: SessionViolation): readonly Operation[] {
  switch (violation.kind) {
    case 'thin-air':
      return [operations[violation.read]!]
    case 'circle': {
      const involved = new Set(violation.edges.flatMap(({ from, to, first, second }) => [from, to, first, second]))
      return operations.filter((_, index) => involved.has(index))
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
function toWitnessEdges({ operations }: RegisterHistory, violation: SessionViolation): WitnessEdge[] {
  if (violation.kind !== 'circle') return []
  const id = (index: number): number => operations[index]!.id
  const [only] = violation.edges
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
  return violation.edges.map(edge => ({ from: id(edge.from), to: id(edge.to), why: labelOf(edge) }))
}

/**
 * Describes a violation in a sentence that depends only on the given accesses. `propertyName` is the name of the
 * violated guarantee, as it appears in the sentence.
 */
function describeSessionViolation(
  { operations }: RegisterHistory,
  violation: SessionViolation,
  propertyName: string,
): string {
  const operationAt = (access: number) => operations[access]!
  const value = (access: number): string => formatAccessValue(operationAt(access))
  const version = (edge: VersionEdge, end: 'from' | 'to'): string =>
    edge[end] === INITIAL ? 'the initial value' : value(edge[end])
  switch (violation.kind) {
    case 'thin-air':
      return `${capitalize(describeOperation(operationAt(violation.read)))}, which nobody wrote and which is not the initial value.`
    case 'circle': {
      const [only] = violation.edges
      if (only !== undefined && violation.edges.length === 1) {
        const { first, second, from } = only
        if (from === only.to)
          return `${capitalize(describeOperation(operationAt(first)))} before it wrote that itself, and no other write produced it (${labelOf(only)}).`
        return `${capitalize(describeOperation(operationAt(first)))} and then read ${value(second)}, which was there only before the first write (${labelOf(only)}).`
      }
      const parts = violation.edges.map(edge => {
        const second = `${isRead(operationAt(edge.first)) === isRead(operationAt(edge.second)) ? '' : `${describeWithoutClient(operationAt(edge.second)).split(' ')[0]} `}${value(edge.second)}`
        return `${describeOperation(operationAt(edge.first))} and then ${second}, so ${version(edge, 'from')} comes before ${version(edge, 'to')} (${labelOf(edge)})`
      })
      return `${capitalize(parts.join('; '))}. No order of the writes${formatKey('to', operationAt(violation.edges[0]!.first))} fits all of that.`
    }
    case 'no-assignment':
      return `Whichever of the equal values each read saw, no order of the writes satisfies ${propertyName}: ${describeByClient(operations)}.`
  }
}

function buildWitness(
  history: History,
  key: string,
  original: Violated<SessionViolation>,
  chosen: ReadonlySet<SessionGuarantee>,
  propertyName: string,
  meter: StepMeter,
): Witness {
  const { init } = history.model
  const recheck = (subset: readonly Operation[]) => decideSessions(subset, init, chosen, meter)
  // Assume no order between operations: each guarantee on its own allows some reads of a value that the client writes
  // only later, so no write can be ruled out in advance.
  const suspects = { ...original, operations: involvedOperations(original.registers, original.violation) }
  const { operations, registers, violation } = minimiseRegisterWitness(history, suspects, () => false, recheck)
  return {
    operations,
    partition: key,
    from: [init],
    edges: toWitnessEdges(registers, violation),
    anomaly: violation.kind,
    sentence: describeSessionViolation(registers, violation, propertyName),
  }
}

function createCheck(
  title: string,
  statement: string,
  guarantees: readonly SessionGuarantee[],
  propertyName: string,
  prevention: string,
): ConsistencyCheck {
  const chosen = new Set(guarantees)
  return {
    title,
    statement,
    concept: 'session guarantees',
    prevention,
    run(history: History, budget: SearchBudget): Verdict {
      const unsupportedReason = registerUnsupportedReason(history, 'A session guarantee')
      if (unsupportedReason !== null) return { verdict: 'unknown', why: unsupportedReason }
      const meter = new StepMeter(budget)
      let unknown = false
      for (const [key, operations] of groupBy(history.operations, keyOf)) {
        const decision = decideSessions(operations, history.model.init, chosen, meter)
        if (decision.verdict === 'violated')
          return { verdict: 'violated', witness: buildWitness(history, key, decision, chosen, propertyName, meter) }
        if (decision.verdict === 'unknown') unknown = true
      }
      return unknown ? { verdict: 'unknown', why: UNKNOWN_REASON } : { verdict: 'fine' }
    },
  }
}

const UNKNOWN_REASON = 'Many writes have equal values, and time ran out before all ways to tell them apart were tried.'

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
  'read-your-writes': createCheck(
    'Read your writes',
    'A client that wrote never reads an older version.',
    ['read-your-writes'],
    'read your writes',
    'Remember the version of your last write, and read only from a replica that has it.',
  ),
  'monotonic-reads': createCheck(
    'Monotonic reads',
    'A client never reads an older version than it has read.',
    ['monotonic-reads'],
    'monotonic reads',
    'Remember the newest version that you read, and read only from a replica that has it.',
  ),
  'monotonic-writes': createCheck(
    'Monotonic writes',
    'The writes of a client take effect in its order.',
    ['monotonic-writes'],
    'monotonic writes',
    'Let a replica apply a write only when it has the earlier writes of that session.',
  ),
  'writes-follow-reads': createCheck(
    'Writes follow reads',
    'A write comes after the versions that its client had read.',
    ['writes-follow-reads'],
    'that writes follow reads',
    'Let a replica apply a write only when it has what its session had read before.',
  ),
  sessions: createCheck(
    'Session guarantees',
    'Each object has one order of its versions that no client sees go backwards.',
    SESSION_GUARANTEES,
    'all four session guarantees',
    'Carry the versions that a session wrote and read along with its requests, and serve it only from replicas that have them.',
  ),
} as const satisfies { readonly [id: string]: ConsistencyCheck }
