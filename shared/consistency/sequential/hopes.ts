// Lookahead tables for pruning the sequential consistency search. For each read, they list the writes that could
// produce its result. The search abandons a branch when neither the current state nor any remaining write can satisfy a
// client's next read.

import type { Json } from '../../sim/model/json.ts'
import { grouped } from '../grouped.ts'
import type { Operation } from '../history.ts'
import { sameJson } from '../json.ts'
import { Numbering } from '../linearizable/numbering.ts'
import type { Plan } from './plan.ts'

/**
 * The operations that can produce a value. `completed`: the completed ones, as ascending positions in each client's
 * program order. `groups`: the indexes of groups of indeterminate ones.
 */
interface Makers {
  answered: readonly { client: number; places: readonly number[] }[]
  groups: readonly number[]
}
/** A read: its position in its client's program order, its result, and the operations that can produce that result. */
export interface Hope {
  place: number
  result: Json
  makers: Makers
}

/**
 * For each partition of the history, the reads of each client in program order. Null if the partition is not pruned,
 * because it has unsupported operations or exceeds `PAIRS_MAX`.
 */
export type Hopes = readonly (readonly { client: number; reads: readonly Hope[] }[] | null)[]

const READS: readonly string[] = ['read', 'get']
const KNOWN: readonly string[] = [...READS, 'write', 'put', 'append', 'cas']

/**
 * Returns whether the state `state` equals `result` or, if the partition has appends (`hasAppends`), is a prefix of it.
 */
export const mayBecome = (held: Json, result: Json, grows: boolean): boolean =>
  grows ? typeof held === 'string' && typeof result === 'string' && result.startsWith(held) : sameJson(held, result)

/**
 * Returns whether an operation overwrites the state with a value that can become `result`. Appends do not count,
 * because they need a prefix that another operation wrote.
 */
function leads({ f, arg }: Operation, result: Json, grows: boolean): boolean {
  if (f === 'write' || f === 'put') return mayBecome(arg, result, grows)
  return f === 'cas' && mayBecome((arg as readonly Json[])[1]!, result, grows)
}

/** Returns, for each partition, whether it has appends. */
export const growing = ({ clients, groups, kinds, partitions }: Plan): readonly boolean[] => {
  const grows = Array.from({ length: partitions }, () => false)
  for (const { kind, partition } of [...clients.flat(), ...groups])
    if (kinds[kind]!.f === 'append') grows[partition] = true
  return grows
}

/**
 * Limit on distinct values read times writes in one partition. Above it no table is built, because the table only saves
 * time if it is cheap to compute.
 */
const PAIRS_MAX = 1_000_000

/** Returns the first item whose position is at least `position`, or undefined. `items` must be sorted by position. */
export function firstFrom<T>(items: readonly T[], placeOf: (item: T) => number, place: number): T | undefined {
  let low = 0
  let high = items.length
  while (low < high) {
    const middle = (low + high) >> 1
    if (placeOf(items[middle]!) < place) low = middle + 1
    else high = middle
  }
  return items[low]
}

/**
 * Builds the lookahead tables for reads of registers and strings. Takes O(distinct values read × writes) per partition,
 * up to `PAIRS_MAX`.
 */
export function hopesOf(plan: Plan): Hopes {
  const { clients, groups, kinds, partitions } = plan
  const grows = growing(plan)
  const places = clients.flatMap((own, client) =>
    own.map((one, place) => ({ client, place, partition: one.partition, operation: one.operation })),
  )
  const byPartition = grouped(places, ({ partition }) => partition)
  return Array.from({ length: partitions }, (_, partition) => {
    const here = byPartition.get(partition) ?? []
    const free = groups.flatMap((group, at) =>
      group.partition === partition ? [{ at, operation: kinds[group.kind]! }] : [],
    )
    if ([...here, ...free].some(({ operation }) => !KNOWN.includes(operation.f))) return null
    const reads = here.filter(({ operation: { f, result } }) => READS.includes(f) && result !== undefined)
    const writes = here.filter(({ operation: { f } }) => !READS.includes(f))
    const values = new Numbering()
    for (const { operation } of reads) values.add(operation.result!)
    if (values.count * (writes.length + free.length) > PAIRS_MAX) return null
    const makers: Makers[] = []
    const hopes = reads.map(({ client, place, operation }) => {
      const result = operation.result!
      makers[values.of(result)!] ??= {
        answered: [
          ...grouped(
            writes.filter(write => leads(write.operation, result, grows[partition]!)),
            ({ client }) => client,
          ),
        ].map(([maker, own]) => ({ client: maker, places: own.map(write => write.place) })),
        groups: free.filter(one => leads(one.operation, result, grows[partition]!)).map(({ at }) => at),
      }
      return { client, hope: { place, result, makers: makers[values.of(result)!]! } }
    })
    return [...grouped(hopes, ({ client }) => client)].map(([client, own]) => ({
      client,
      reads: own.map(({ hope }) => hope),
    }))
  })
}
