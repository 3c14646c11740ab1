import type { Operation } from '#shared/consistency/history.ts'
import type { Model } from '#shared/consistency/model.ts'
import { getOrInsert } from '#shared/util/collections.ts'

/**
 * A history prepared for the sequential consistency search. Clients, partitions (independent objects) and kinds of
 * operation are numbered from 0.
 */
export interface SearchPlan {
  /** One representative of each kind. Operations are of the same kind if they have the same `f`, `arg` and `result`. */
  kinds: readonly Operation[]
  /** The number of partitions. */
  partitions: number
  /** The completed operations of each client, in program order. */
  clients: readonly (readonly PlannedOperation[])[]
  /**
   * The indeterminate (`info`) operations, grouped by kind and partition. The members of a group are interchangeable,
   * so the search only counts how many have taken effect.
   */
  groups: readonly Group[]
}

export interface PlannedOperation {
  kind: number
  partition: number
  readOnly: boolean
  ret: number
  operation: Operation
}

/**
 * A group of interchangeable indeterminate operations. `after` has one entry per operation: its client, and how many
 * operations that client had completed before it.
 */
interface Group {
  kind: number
  partition: number
  after: { client: number; completedCount: number }[]
}

/** Builds the search plan from operations in any order. Omits failed operations and indeterminate read-only ones. */
export function buildSearchPlan(model: Model, operations: readonly Operation[]): SearchPlan {
  const kinds: Operation[] = []
  const kindNumbers = new Map<string, number>()
  const partitionNumbers = new Map<string, number>()
  const clientNumbers = new Map<number, number>()
  const numberIn = <K>(numbers: Map<K, number>, key: K): number => getOrInsert(numbers, key, () => numbers.size)
  const kindOf = (operation: Operation): number => {
    const kind = numberIn(
      kindNumbers,
      `${operation.f} ${JSON.stringify(operation.arg)} ${JSON.stringify(operation.result)}`,
    )
    if (kind === kinds.length) kinds.push(operation)
    return kind
  }
  const clients: PlannedOperation[][] = []
  const groups = new Map<string, Group>()
  for (const operation of operations.toSorted((a, b) => a.call - b.call)) {
    const readOnly = model.isReadOnly(operation)
    if (operation.status === 'fail' || (operation.status === 'info' && readOnly)) continue
    const client = numberIn(clientNumbers, operation.client)
    const kind = kindOf(operation)
    const partition = numberIn(partitionNumbers, model.partition(operation))
    const clientOps = (clients[client] ??= [])
    if (operation.status === 'ok') clientOps.push({ kind, partition, readOnly, ret: operation.ret!, operation })
    else {
      const group = getOrInsert(groups, `${kind} ${partition}`, () => ({ kind, partition, after: [] }))
      group.after.push({ client, completedCount: clientOps.length })
    }
  }
  return { kinds, partitions: partitionNumbers.size, clients, groups: [...groups.values()] }
}
