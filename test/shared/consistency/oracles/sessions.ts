import type { History, Operation } from '#shared/consistency/history.ts'
import { precedesInSession, cartesianProduct, allOrders, subsets } from './small.ts'

export type Guarantee = 'read-your-writes' | 'monotonic-reads' | 'monotonic-writes' | 'writes-follow-reads'

/**
 * Returns whether an order of versions satisfies the guarantees. A version is a write, or null for the initial value.
 */
function satisfies(
  operations: readonly Operation[],
  readFrom: ReadonlyMap<Operation, Operation | null>,
  order: readonly Operation[],
  guarantees: readonly Guarantee[],
): boolean {
  const position = (version: Operation | null): number => (version === null ? -1 : order.indexOf(version))
  const read = (op: Operation): boolean => op.f === 'read'
  return operations.every(a =>
    operations.every(b => {
      if (!precedesInSession(a, b)) return true
      if (!read(a) && read(b))
        return !guarantees.includes('read-your-writes') || position(a) <= position(readFrom.get(b)!)
      if (read(a) && read(b))
        return !guarantees.includes('monotonic-reads') || position(readFrom.get(a)!) <= position(readFrom.get(b)!)
      if (!read(a) && !read(b)) return !guarantees.includes('monotonic-writes') || position(a) < position(b)
      return !guarantees.includes('writes-follow-reads') || position(readFrom.get(a)!) < position(b)
    }),
  )
}

/**
 * Returns whether each object has a subset of its indeterminate writes, a reads-from assignment and a version order
 * that satisfy the guarantees. Enumerates them all.
 */
export function sessionsByEnumeration({ operations, model }: History, guarantees: readonly Guarantee[]): boolean {
  return [...new Set(operations.map(({ key }) => key))].every(key => {
    const keyOps = operations.filter(op => op.key === key)
    const reads = keyOps.filter(op => op.f === 'read' && op.status === 'ok' && op.result !== undefined)
    const completed = keyOps.filter(op => op.f === 'write' && op.status === 'ok')
    for (const happened of subsets(keyOps.filter(op => op.f === 'write' && op.status === 'info'))) {
      const writes = [...completed, ...happened]
      const sources = reads.map(({ result }) => [
        ...(result === model.init ? [null] : []),
        ...writes.filter(({ arg }) => arg === result),
      ])
      for (const chosen of cartesianProduct(sources)) {
        const readFrom = new Map(reads.map((op, index) => [op, chosen[index]!]))
        for (const order of allOrders(writes))
          if (satisfies([...writes, ...reads], readFrom, order, guarantees)) return true
      }
    }
    return false
  })
}
