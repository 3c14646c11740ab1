// A test oracle for causal memory as defined by Ahamad, Neiger, Burns, Kohli and Hutto ("Causal memory: definitions,
// implementation and programming", 1995). For histories of up to about ten operations with an unambiguous reads-from
// relation.
import type { History, Operation } from '#shared/consistency/history.ts'
import { precedesInSession } from './small.ts'

/**
 * Returns whether, for each client, its reads and the writes that causally precede them have a serialization that
 * respects causality and explains the reads. Returns null if a read has several possible sources.
 */
export function causalMemoryBySerialization({ operations, model }: History): boolean | null {
  const happened = operations.filter(op =>
    op.status === 'ok' ? op.f === 'write' || op.result !== undefined : op.status === 'info' && op.f === 'write',
  )
  const source = new Map<Operation, Operation | null>()
  for (const read of happened.filter(({ f }) => f === 'read')) {
    const writes = happened.filter(op => op.f === 'write' && op.key === read.key && op.arg === read.result)
    const sources = [...(read.result === model.init ? [null] : []), ...writes]
    if (sources.length > 1) return null
    if (sources.length === 0) return false
    source.set(read, sources[0]!)
  }
  const causes = new Map(
    happened.map(op => [
      op,
      new Set(happened.filter(other => precedesInSession(other, op) || source.get(op) === other)),
    ]),
  )
  for (let grown = true; grown;) {
    grown = false
    for (const past of causes.values())
      for (const op of [...past])
        for (const earlier of causes.get(op)!) if (!past.has(earlier)) grown = past.add(earlier) !== undefined
  }
  if (happened.some(op => causes.get(op)!.has(op))) return false
  return [...new Set(happened.map(({ client }) => client))].every(client => {
    const reads = happened.filter(op => op.client === client && op.f === 'read')
    const known = happened.filter(
      op => reads.includes(op) || (op.f === 'write' && reads.some(read => causes.get(read)!.has(op))),
    )
    const serialize = (remaining: readonly Operation[], last: ReadonlyMap<string | null, Operation>): boolean =>
      remaining.length === 0 ||
      remaining.some(op => {
        if (remaining.some(other => causes.get(op)!.has(other))) return false
        if (op.f === 'read' && (last.get(op.key) ?? null) !== source.get(op)) return false
        return serialize(
          remaining.filter(other => other !== op),
          op.f === 'write' ? new Map([...last, [op.key, op]]) : last,
        )
      })
    return serialize(known, new Map())
  })
}
