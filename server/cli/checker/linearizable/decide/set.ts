import type { Json } from '#shared/util/json.ts'
import { groupBy } from '#shared/util/group-by.ts'
import type { Operation } from '#shared/consistency/history.ts'
import { jsonKey } from '#shared/consistency/json.ts'
import { elementsOf, hasElement, distinctCount } from '#shared/consistency/models/set.ts'

/**
 * Returns one or two completed operations on a set that no order explains, whenever the other adds take effect after
 * their calls. Returns null exactly when the history is linearizable. Apart from sorting, takes time linear in the
 * total size of the results.
 *
 * Correctness: the set only grows, so reads are ordered by size and each contains the previous one. Equal reads can be
 * taken in call order. All adds of an element follow the last read that lacks it, and one of them (ideally the first
 * called) precedes the next read. There are no other constraints. Each read therefore gets the earliest linearization
 * point that they allow. If that point is too late for some response, so is every other.
 */
export function findSetConflict(operations: readonly Operation[], init: Json): readonly Operation[] | null {
  const byCall = operations.filter(({ status }) => status !== 'fail').sort((a, b) => a.call - b.call)
  const reads = byCall
    .filter(({ f, status, result }) => f === 'read' && status === 'ok' && result !== undefined)
    .sort((a, b) => distinctCount(a.result) - distinctCount(b.result))
  const adds = byCall.filter(({ f }) => f === 'add')
  const addsOf = groupBy(adds, ({ arg }) => jsonKey(arg))

  let previous: Operation | undefined
  /** The read with the latest linearization point so far. */
  let latest: { read: Operation; point: number } | undefined
  /** Returns a conflict if an operation in `later`, which must follow all reads so far, returned too early for that. */
  const findEarlyReturn = (later: readonly Operation[]): readonly Operation[] | null => {
    if (latest === undefined) return null
    const { read, point } = latest
    const early = later.find(({ ret }) => ret !== null && ret < point)
    return early === undefined ? null : [early, read]
  }

  for (const read of reads) {
    const previousElements = previous?.result ?? init
    if (elementsOf(previousElements).some(element => !hasElement(read.result, element)))
      return previous === undefined ? [read] : [previous, read]
    const newElementAdds = elementsOf(read.result)
      .filter(element => !hasElement(previousElements, element))
      .map(element => addsOf.get(jsonKey(element)) ?? [])
    const point = newElementAdds.reduce((last, [first]) => Math.max(last, first?.call ?? Infinity), read.call)
    const conflict = point > read.ret! ? [read] : findEarlyReturn([...newElementAdds.flat(), read])
    if (conflict !== null) return conflict
    if (latest === undefined || point > latest.point) latest = { read, point }
    previous = read
  }
  return findEarlyReturn(adds.filter(({ arg }) => !hasElement(previous?.result, arg)))
}
