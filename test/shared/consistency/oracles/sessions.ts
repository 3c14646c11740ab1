import type { History, Operation } from '#shared/consistency/history.ts'
import { before, choices, orders, subsets } from './small.ts'

export type Guarantee = 'read-your-writes' | 'monotonic-reads' | 'monotonic-writes' | 'writes-follow-reads'

/**
 * Returns whether an order of versions satisfies the guarantees. A version is a write, or null for the initial value.
 */
function keeps(
  operations: readonly Operation[],
  readFrom: ReadonlyMap<Operation, Operation | null>,
  order: readonly Operation[],
  guarantees: readonly Guarantee[],
): boolean {
  const place = (version: Operation | null): number => (version === null ? -1 : order.indexOf(version))
  const read = (one: Operation): boolean => one.f === 'read'
  return operations.every(a =>
    operations.every(b => {
      if (!before(a, b)) return true
      if (!read(a) && read(b)) return !guarantees.includes('read-your-writes') || place(a) <= place(readFrom.get(b)!)
      if (read(a) && read(b))
        return !guarantees.includes('monotonic-reads') || place(readFrom.get(a)!) <= place(readFrom.get(b)!)
      if (!read(a) && !read(b)) return !guarantees.includes('monotonic-writes') || place(a) < place(b)
      return !guarantees.includes('writes-follow-reads') || place(readFrom.get(a)!) < place(b)
    }),
  )
}

/**
 * Returns whether each object has a subset of its indeterminate writes, a reads-from assignment and a version order
 * that satisfy the guarantees. Enumerates them all.
 */
export function sessionsByEnumeration({ operations, model }: History, guarantees: readonly Guarantee[]): boolean {
  return [...new Set(operations.map(({ key }) => key))].every(key => {
    const here = operations.filter(one => one.key === key)
    const reads = here.filter(one => one.f === 'read' && one.status === 'ok' && one.result !== undefined)
    const sure = here.filter(one => one.f === 'write' && one.status === 'ok')
    for (const happened of subsets(here.filter(one => one.f === 'write' && one.status === 'info'))) {
      const writes = [...sure, ...happened]
      const sources = reads.map(({ result }) => [
        ...(result === model.init ? [null] : []),
        ...writes.filter(({ arg }) => arg === result),
      ])
      for (const chosen of choices(sources)) {
        const readFrom = new Map(reads.map((one, at) => [one, chosen[at]!]))
        for (const order of orders(writes)) if (keeps([...writes, ...reads], readFrom, order, guarantees)) return true
      }
    }
    return false
  })
}
