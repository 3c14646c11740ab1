import type { Json } from '#shared/util/json.ts'
import { groupBy } from '#shared/util/group-by.ts'
import type { History, Operation } from '#shared/consistency/history.ts'
import { ValueNumbering } from '#shared/consistency/linearizable/numbering.ts'
import type { Precedes } from '#shared/consistency/linearizable/order.ts'
import { relax } from '#shared/consistency/linearizable/relax.ts'
import { relaxationRulesFor } from '#shared/consistency/linearizable/relaxation-rules.ts'
import { models } from '#shared/consistency/models/index.ts'
import { returnsPrevious } from '#shared/consistency/models/previous-value.ts'
import { register } from '#shared/consistency/models/register.ts'
import { getOrInsert } from '#shared/util/collections.ts'

/** The reads-from source of a read that returned the initial value. */
export const INITIAL = -1
/** The reads-from source of a read that is not assigned yet. Such a read imposes no constraint. */
export const UNASSIGNED = -2

const READS: readonly string[] = ['read', 'get']
const WRITES: readonly string[] = ['write', 'put']

export const isRead = (operation: Operation): boolean => READS.includes(operation.f)
/** Returns the operation's key, or an empty string in a single-object history. */
export const keyOf = (operation: Operation): string => operation.key ?? ''
/** Returns the value written or read. */
export const valueOf = (operation: Operation): Json | undefined =>
  isRead(operation) ? operation.result : operation.arg

/**
 * A register history prepared for the checks that use the reads-from relation: causal consistency and the session
 * guarantees. Operations are identified by their index in `operations`.
 *
 * It omits operations that impose no constraint: failed operations, reads without a result, and indeterminate writes of
 * values that were never read. Such a write precedes nothing, because its client did not wait for it and no client saw
 * it, so it cannot be part of a violation.
 */
export interface RegisterHistory {
  /** In call order. */
  operations: readonly Operation[]
  /** The object of each operation, numbered from 0. */
  keys: readonly number[]
  /**
   * For each read, the writes that it may have read from, most likely first. Includes `INITIAL` if the read returned
   * the initial value. Empty for writes.
   */
  sources: readonly (readonly number[])[]
  /**
   * A lane is a chain of operations in program order. There is one for each client's completed operations, and one for
   * each indeterminate write, since such a write precedes nothing.
   */
  lanes: readonly (readonly number[])[]
  /**
   * For each lane, the operation that precedes it. For an indeterminate write this is its client's previous completed
   * operation, if any. Otherwise -1.
   */
  lanePredecessors: readonly number[]
}

/**
 * Returns why the property named `propertyName` cannot be checked on this history. Returns null if every operation that
 * may have taken effect is a plain register read or write.
 */
export function registerUnsupportedReason(history: History, propertyName: string): string | null {
  const swap = history.operations.find(returnsPrevious)
  if (swap !== undefined)
    return `${propertyName} is checked for plain reads and writes only, and operation ${swap.id} is both: it returns the value that it replaced.`
  if (history.model.type === 'set') return `${propertyName} is checked for registers only, and this is a set.`
  const other = history.operations.find(
    ({ f, status }) => status !== 'fail' && !READS.includes(f) && !WRITES.includes(f),
  )
  return other === undefined
    ? null
    : `${propertyName} is checked for registers only, that is for reads and writes of whole values, and operation ${other.id} is ${/^[aeio]/.test(other.f) ? 'an' : 'a'} ${other.f}.`
}

/**
 * Prepares a history that `registerUnsupportedReason` has accepted. Takes near-linear time unless many writes have the
 * same value.
 */
export function buildRegisterHistory(history: Pick<History, 'operations' | 'model'>): RegisterHistory {
  const values = new ValueNumbering()
  const numberOf = (value: Json): number => {
    values.add(value)
    return values.numberOf(value)!
  }
  const initial = numberOf(history.model.init)
  const valueKey = (operation: Operation): string => `${numberOf(valueOf(operation) as Json)}@${keyOf(operation)}`
  const effective = history.operations
    .filter(op => (op.status === 'ok' ? valueOf(op) !== undefined : op.status === 'info' && !isRead(op)))
    .toSorted((a, b) => a.call - b.call)
  const valuesRead = new Set(effective.filter(op => isRead(op)).map(valueKey))
  const operations = effective.filter(op => op.status === 'ok' || valuesRead.has(valueKey(op)))

  const keyNumbers = new Map<string, number>()
  const keys = operations.map(op => getOrInsert(keyNumbers, keyOf(op), () => keyNumbers.size))
  const writers = groupBy(
    [...operations.keys()].filter(index => !isRead(operations[index]!)),
    index => valueKey(operations[index]!),
  )
  const sources = operations.map(op => {
    if (!isRead(op)) return []
    const writes = writers.get(valueKey(op)) ?? []
    // The most likely source is the latest write that was called before the read returned.
    const before = writes.filter(index => operations[index]!.call < op.ret!).reverse()
    const later = writes.filter(index => operations[index]!.call > op.ret!)
    return [...before, ...(numberOf(op.result as Json) === initial ? [INITIAL] : []), ...later]
  })

  const lanes: number[][] = []
  const lanePredecessors: number[] = []
  const laneOf = new Map<number, number[]>()
  for (const [index, { client, status }] of operations.entries()) {
    const clientLane = laneOf.get(client)
    if (status === 'info') {
      lanes.push([index])
      lanePredecessors.push(clientLane?.at(-1) ?? -1)
    } else if (clientLane === undefined) {
      const lane = [index]
      laneOf.set(client, lane)
      lanes.push(lane)
      lanePredecessors.push(-1)
    } else clientLane.push(index)
  }
  return { operations, keys, sources, lanes, lanePredecessors }
}

export type Violated<Violation> = { verdict: 'violated'; registers: RegisterHistory; violation: Violation }
type RegisterWitness<Violation> = Violated<Violation> & { operations: readonly Operation[] }

/**
 * Returns the smallest set of register operations found that still violates a check, in call order. `before` is the
 * order that the check always enforces.
 */
export function minimiseRegisterWitness<Violation>(
  { model: { type, init } }: History,
  original: RegisterWitness<Violation>,
  before: Precedes,
  decide: (subset: readonly Operation[]) => { verdict: 'fine' | 'unknown' } | Violated<Violation>,
): RegisterWitness<Violation> {
  const kind = Object.hasOwn(models, type) ? models[type]! : register
  const rules = relaxationRulesFor('register', kind.create(init), before)
  const minimal = relax(original.operations, subset => decide(subset).verdict === 'violated', rules)
  const operations = minimal.toSorted((a, b) => a.call - b.call)
  const rechecked = decide(operations)
  // If the budget runs out here, fall back to the original violation, which is larger but equally valid.
  return rechecked.verdict === 'violated' ? { ...rechecked, operations } : original
}
