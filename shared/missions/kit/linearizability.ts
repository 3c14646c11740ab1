// Words a violation of linearizability, for the missions that check it on registers.

import type { KitText } from '#text/missions/kit'
import type { Operation } from '../../consistency/history.ts'
import { precedes } from '../../consistency/history.ts'
import { lastToReturn, TOO_FAR } from '../../invariants/replication/linearizable.ts'
import type { NonLinearizable } from '../../invariants/replication/linearizable.ts'
import type { InvariantEntry } from './define-mission.ts'

type Text = KitText['linearizable']

const isWrite = ({ f }: Operation): boolean => f === 'write'
const formatValue = (value: Operation['result'] = null): string =>
  typeof value === 'string' ? value : JSON.stringify(value)
const valueOf = (operation: Operation): string => formatValue(isWrite(operation) ? operation.arg : operation.result)

/**
 * Names the anomaly that the witness's last read shows. The checker's `shape` does not suffice: it tells how the
 * violation was proved, and a stale read has several proofs. To a client, a lost write is a stale read too.
 */
function describeAnomaly({ object: key, shape, operations, from }: NonLinearizable, t: Text['anomalies']): string {
  const completed = operations.filter(({ status }) => status === 'ok')
  const reads = completed.filter(operation => !isWrite(operation))
  if (reads.length === 0) return t.noOrder({ key })
  const read = lastToReturn(reads)
  const value = valueOf(read)
  const got = { client: read.client + 1, key, value }
  if (shape === 'thin-air' || shape === 'read-before-write') return t.unwritten(got)

  const hasValue = (operation: Operation): boolean => valueOf(operation) === value
  const followsValue = (operation: Operation): boolean =>
    from.map(formatValue).includes(value) || completed.some(other => hasValue(other) && precedes(other, operation))
  const newer = completed.filter(other => !hasValue(other) && followsValue(other) && precedes(other, read))
  const missed = newer.findLast(isWrite) ?? newer.at(-1)
  if (missed !== undefined) return (isWrite(missed) ? t.stale : t.nonMonotonic)({ ...got, newer: valueOf(missed) })

  const conflicting = reads.findLast(other => !hasValue(other))
  return conflicting === undefined ? t.unexplained(got) : t.conflicting({ ...got, other: valueOf(conflicting) })
}

function describeOperation(operation: Operation, t: Text): string {
  const [fromMs = 0, toMs = null] = operation.atMs ?? []
  const call = { client: operation.client + 1, period: t.period({ fromMs, toMs }), value: valueOf(operation) }
  if (isWrite(operation)) return t.wrote(call)
  return operation.status === 'ok' ? t.read(call) : t.wasReading(call)
}

/** Lists the witness. Each operation has both of its times, because it may take effect anywhere between them. */
function describeProof({ object: key, shape, operations, from }: NonLinearizable, t: Text): string {
  const values = { key, operations: operations.map(operation => describeOperation(operation, t)).join('; ') }
  return shape === TOO_FAR ? t.proofTooLong(values) : t.proof({ ...values, initial: from.map(formatValue).join(' / ') })
}

/** Returns the invariant's text. The mission says how to prevent a violation, because that depends on its protocol. */
export const linearizabilityText = ({ linearizable: t }: KitText, own: { prevention: string }): InvariantEntry => ({
  name: t.name,
  statement: t.statement,
  prevention: own.prevention,
  sentence: (violation: NonLinearizable) => describeAnomaly(violation, t.anomalies),
  proof: (violation: NonLinearizable) => describeProof(violation, t),
})
