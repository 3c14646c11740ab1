import type { Json } from '../sim/model/json.ts'
import { grouped } from './grouped.ts'
import type { History, Operation } from './history.ts'
import { Numbering } from './linearizable/numbering.ts'
import { answersOld } from './models/replaced.ts'

/** The reads-from source of a read that returned the initial value. */
export const INITIAL = -1
/** The reads-from source of a read that is not assigned yet. Such a read imposes no constraint. */
export const OPEN = -2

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
export interface Registers {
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
   * Chains in program order: one for each client's completed operations, and one for each indeterminate write, since
   * such a write precedes nothing.
   */
  lanes: readonly (readonly number[])[]
  /**
   * For each chain, the operation that precedes it. For an indeterminate write this is its client's previous completed
   * operation, if any. Otherwise -1.
   */
  after: readonly number[]
}

/**
 * Returns why the property named `propertyName` cannot be checked on this history. Returns null if every operation that
 * may have taken effect is a plain register read or write.
 */
export function refuseRegisters(history: History, what: string): string | null {
  const swap = history.operations.find(answersOld)
  if (swap !== undefined)
    return `${what} is checked for plain reads and writes only, and operation ${swap.id} is both: it answers the value that it replaced.`
  if (history.model.type === 'set') return `${what} is checked for registers only, and this is a set.`
  const other = history.operations.find(
    ({ f, status }) => status !== 'fail' && !READS.includes(f) && !WRITES.includes(f),
  )
  return other === undefined
    ? null
    : `${what} is checked for registers only, that is for reads and writes of whole values, and operation ${other.id} is ${/^[aeio]/.test(other.f) ? 'an' : 'a'} ${other.f}.`
}

/**
 * Prepares a history that `registerUnsupportedReason` has accepted. Takes near-linear time unless many writes have the
 * same value.
 */
export function registersOf(history: Pick<History, 'operations' | 'model'>): Registers {
  const values = new Numbering()
  const numberOf = (value: Json): number => {
    values.add(value)
    return values.of(value)!
  }
  const initial = numberOf(history.model.init)
  const place = (operation: Operation): string => `${numberOf(valueOf(operation) as Json)}@${keyOf(operation)}`
  const happened = history.operations
    .filter(one => (one.status === 'ok' ? valueOf(one) !== undefined : one.status === 'info' && !isRead(one)))
    .toSorted((a, b) => a.call - b.call)
  const wanted = new Set(happened.filter(one => isRead(one)).map(place))
  const operations = happened.filter(one => one.status === 'ok' || wanted.has(place(one)))

  const keyNumbers = new Map<string, number>()
  const keys = operations.map(one => {
    const key = keyNumbers.get(keyOf(one)) ?? keyNumbers.size
    keyNumbers.set(keyOf(one), key)
    return key
  })
  const writers = grouped(
    [...operations.keys()].filter(at => !isRead(operations[at]!)),
    at => place(operations[at]!),
  )
  const sources = operations.map(one => {
    if (!isRead(one)) return []
    const writes = writers.get(place(one)) ?? []
    // The most likely source is the latest write that was called before the read returned.
    const before = writes.filter(at => operations[at]!.call < one.ret!).reverse()
    const later = writes.filter(at => operations[at]!.call > one.ret!)
    return [...before, ...(numberOf(one.result as Json) === initial ? [INITIAL] : []), ...later]
  })

  const lanes: number[][] = []
  const after: number[] = []
  const laneOf = new Map<number, number[]>()
  for (const [at, { client, status }] of operations.entries()) {
    const own = laneOf.get(client)
    if (status === 'info') {
      lanes.push([at])
      after.push(own?.at(-1) ?? -1)
    } else if (own === undefined) {
      const lane = [at]
      laneOf.set(client, lane)
      lanes.push(lane)
      after.push(-1)
    } else own.push(at)
  }
  return { operations, keys, sources, lanes, after }
}
