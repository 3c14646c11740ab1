// Lookahead tables for pruning the sequential consistency search. For each read, they list the writes that could
// produce its result. The search abandons a branch when neither the current state nor any remaining write can satisfy a
// client's next read.

import type { Json } from '#shared/util/json.ts'
import { groupBy } from '#shared/util/group-by.ts'
import type { Operation } from '#shared/consistency/history.ts'
import { sameJson } from '#shared/util/json.ts'
import { ValueNumbering } from '#shared/consistency/linearizable/numbering.ts'
import { partitionPoint } from '#shared/util/collections.ts'
import type { SearchPlan } from './plan.ts'

/**
 * The operations that can produce a value. `completed`: the completed ones, as ascending positions in each client's
 * program order. `groups`: the indexes of groups of indeterminate ones.
 */
interface Producers {
  completed: readonly { client: number; positions: readonly number[] }[]
  groups: readonly number[]
}
/** A read: its position in its client's program order, its result, and the operations that can produce that result. */
export interface ExpectedRead {
  position: number
  result: Json
  producers: Producers
}

/**
 * For each partition of the history, the reads of each client in program order. Null if the partition is not pruned,
 * because it has unsupported operations or exceeds `PAIRS_MAX`.
 */
export type LookaheadTables = readonly (readonly { client: number; reads: readonly ExpectedRead[] }[] | null)[]

const READS: readonly string[] = ['read', 'get']
const SUPPORTED: readonly string[] = [...READS, 'write', 'put', 'append', 'cas']

/** Returns whether `state` equals `result` or, if the partition has appends (`hasAppends`), is a prefix of it. */
export const mayBecome = (state: Json, result: Json, hasAppends: boolean): boolean =>
  hasAppends
    ? typeof state === 'string' && typeof result === 'string' && result.startsWith(state)
    : sameJson(state, result)

/**
 * Returns whether an operation overwrites the state with a value that can become `result`. Appends do not count,
 * because they need a prefix that another operation wrote.
 */
function canProduce({ f, arg }: Operation, result: Json, hasAppends: boolean): boolean {
  if (f === 'write' || f === 'put') return mayBecome(arg, result, hasAppends)
  return f === 'cas' && mayBecome((arg as readonly Json[])[1]!, result, hasAppends)
}

/** Returns, for each partition, whether it has appends. */
export const partitionsWithAppends = ({ clients, groups, kinds, partitions }: SearchPlan): readonly boolean[] => {
  const hasAppends = Array.from({ length: partitions }, () => false)
  for (const { kind, partition } of [...clients.flat(), ...groups])
    if (kinds[kind]!.f === 'append') hasAppends[partition] = true
  return hasAppends
}

/**
 * Limit on the product (distinct values read × writes) in one partition. Above it no table is built, because the table
 * only saves time if it is cheap to compute.
 */
const PAIRS_MAX = 1_000_000

/** Returns the first item whose position is at least `position`, or undefined. `items` must be sorted by position. */
export function firstAtOrAfter<T>(
  items: readonly T[],
  positionOf: (item: T) => number,
  position: number,
): T | undefined {
  return items[partitionPoint(items, item => positionOf(item) < position)]
}

/**
 * Builds the lookahead tables for reads of registers and strings. Takes O(distinct values read × writes) per partition,
 * up to `PAIRS_MAX`.
 */
export function buildLookahead(plan: SearchPlan): LookaheadTables {
  const { clients, groups, kinds, partitions } = plan
  const hasAppends = partitionsWithAppends(plan)
  const positions = clients.flatMap((clientOps, client) =>
    clientOps.map((op, position) => ({ client, position, partition: op.partition, operation: op.operation })),
  )
  const byPartition = groupBy(positions, ({ partition }) => partition)
  return Array.from({ length: partitions }, (_, partition) => {
    const completedOps = byPartition.get(partition) ?? []
    const indeterminateOps = groups.flatMap((group, groupIndex) =>
      group.partition === partition ? [{ groupIndex, operation: kinds[group.kind]! }] : [],
    )
    if ([...completedOps, ...indeterminateOps].some(({ operation }) => !SUPPORTED.includes(operation.f))) return null
    const reads = completedOps.filter(({ operation: { f, result } }) => READS.includes(f) && result !== undefined)
    const writes = completedOps.filter(({ operation: { f } }) => !READS.includes(f))
    const values = new ValueNumbering()
    for (const { operation } of reads) values.add(operation.result!)
    if (values.count * (writes.length + indeterminateOps.length) > PAIRS_MAX) return null
    const producers: Producers[] = []
    const expectedReads = reads.map(({ client, position, operation }) => {
      const result = operation.result!
      producers[values.numberOf(result)!] ??= {
        completed: [
          ...groupBy(
            writes.filter(write => canProduce(write.operation, result, hasAppends[partition]!)),
            ({ client }) => client,
          ),
        ].map(([producer, clientOps]) => ({ client: producer, positions: clientOps.map(write => write.position) })),
        groups: indeterminateOps
          .filter(op => canProduce(op.operation, result, hasAppends[partition]!))
          .map(({ groupIndex }) => groupIndex),
      }
      return { client, expected: { position, result, producers: producers[values.numberOf(result)!]! } }
    })
    return [...groupBy(expectedReads, ({ client }) => client)].map(([client, clientOps]) => ({
      client,
      reads: clientOps.map(({ expected }) => expected),
    }))
  })
}
