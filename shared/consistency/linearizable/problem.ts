import { finalizeHash, mix } from '../../sim/engine/hash.ts'
import { getOrInsert } from '../../util/collections.ts'
import type { Json } from '../../util/json.ts'
import type { Operation } from '../history.ts'
import type { Model } from '../model.ts'

/**
 * The operations of one partition, laid out in arrays for the search. Completed and indeterminate operations are stored
 * separately. Operations with the same `f`, `arg` and `result` are of the same *kind*. Failed operations and
 * indeterminate read-only operations cannot affect the verdict and are omitted.
 */
export interface SearchProblem {
  /** The completed operations in call order. The search identifies them by their index here. */
  completed: readonly Operation[]
  call: Float64Array
  ret: Float64Array
  kind: Int32Array
  /** 1 for each operation that is read-only given its result. */
  readOnly: Uint8Array
  /**
   * A pseudo-random 32-bit key for each completed operation. The hash of a set of operations is the XOR of their keys
   * (Zobrist, 1970).
   */
  word: Int32Array
  /** One representative operation of each kind. */
  kinds: readonly Operation[]
  /** The number of completed operations of each kind. */
  completedOfKind: Int32Array
  indeterminate: IndeterminateGroups
}

/** The indeterminate operations, grouped by kind. Groups are ordered by their first call. */
interface IndeterminateGroups {
  count: number
  /** The kind of each group. */
  kind: Int32Array
  /** The offset of each group in `call`, followed by the total length. */
  start: Int32Array
  /** The groups whose resulting state depends on the previous state. */
  dependent: readonly number[]
  /** The call position of each operation, group by group, ascending within a group. */
  call: Float64Array
}

/** Numbers the kinds of operations in order of first appearance. */
class Kinds {
  readonly all: Operation[] = []
  private readonly numbers = new Map<number, number>()
  /**
   * Value numbers: primitives are keyed directly, other values by their JSON text. Equal values with different texts
   * yield two kinds, which is harmless.
   */
  private readonly primitives = new Map<Json | undefined, number>()
  private readonly texts = new Map<string, number>()
  private valueCount = 0
  private readonly names: string[] = []
  /**
   * The radix of a kind's numeric key. It exceeds the number of values, of which each operation has two. Models have
   * few operation names, so the keys stay exact for ten million operations.
   */
  private readonly base: number

  constructor(operationCount: number) {
    this.base = 2 * operationCount + 1
  }

  numberOf(operation: Operation): number {
    const { f, arg, result } = operation
    let nameIndex = this.names.indexOf(f)
    if (nameIndex === -1) nameIndex = this.names.push(f) - 1
    const key = (nameIndex * this.base + this.valueNumber(arg)) * this.base + this.valueNumber(result)
    return getOrInsert(this.numbers, key, () => this.all.push(operation) - 1)
  }

  private valueNumber(value: Json | undefined): number {
    const next = (): number => this.valueCount++
    return typeof value === 'object' && value !== null
      ? getOrInsert(this.texts, JSON.stringify(value), next)
      : getOrInsert(this.primitives, value, next)
  }
}

function toIndeterminateGroups(
  groups: ReadonlyMap<number, readonly number[]>,
  isDependent: (kind: number) => boolean,
): IndeterminateGroups {
  const start = [0]
  const kinds = [...groups.keys()]
  for (const calls of groups.values()) start.push((start.at(-1) ?? 0) + calls.length)
  return {
    count: start.at(-1) ?? 0,
    kind: Int32Array.from(kinds),
    start: Int32Array.from(start),
    call: Float64Array.from([...groups.values()].flat()),
    dependent: [...kinds.keys()].filter(group => isDependent(kinds[group] as number)),
  }
}

/** Builds the search problem from operations in any order. Takes O(n) if they are already in call order. */
export function buildProblem(model: Model, operations: readonly Operation[]): SearchProblem {
  let inOrder = true
  for (let i = 1; i < operations.length && inOrder; i++)
    inOrder = (operations[i - 1] as Operation).call < (operations[i] as Operation).call
  const sorted = inOrder ? operations : [...operations].sort((a, b) => a.call - b.call)
  const completed = sorted.filter(({ status }) => status === 'ok')
  const count = completed.length
  const indeterminateOps = sorted.filter(operation => operation.status === 'info' && !model.isReadOnly(operation))

  const kinds = new Kinds(completed.length + indeterminateOps.length)
  const call = new Float64Array(count)
  const ret = new Float64Array(count)
  const kind = new Int32Array(count)
  const readOnly = new Uint8Array(count)
  const zobristKeys = new Int32Array(count)
  for (let i = 0; i < count; i++) {
    const operation = completed[i] as Operation
    call[i] = operation.call
    ret[i] = operation.ret ?? Infinity
    kind[i] = kinds.numberOf(operation)
    readOnly[i] = (model.isReadOnlyGivenResult?.(operation) ?? model.isReadOnly(operation)) ? 1 : 0
    zobristKeys[i] = finalizeHash(mix(0x3c6ef372, i))
  }
  const groups = new Map<number, number[]>()
  for (const operation of indeterminateOps) {
    const kindId = kinds.numberOf(operation)
    getOrInsert(groups, kindId, () => []).push(operation.call)
  }
  const completedOfKind = new Int32Array(kinds.all.length)
  for (const kindId of kind) completedOfKind[kindId] = (completedOfKind[kindId] as number) + 1
  const indeterminate = toIndeterminateGroups(
    groups,
    kindId => model.sets?.(kinds.all[kindId] as Operation)?.always !== true,
  )
  return {
    completed,
    kinds: kinds.all,
    kind,
    completedOfKind,
    call,
    ret,
    readOnly,
    word: zobristKeys,
    indeterminate,
  }
}
