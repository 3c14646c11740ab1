// Words a violation of linearizability, for the missions that check it.

import type { KitText } from '#text/missions/kit'
import { explainNonLinearizable } from '../../invariants/replication/linearizable.ts'
import type { NonLinearizable } from '../../invariants/replication/linearizable.ts'
import type { InvariantEntry } from './define-mission.ts'

type Text = KitText['linearizable']

function describeOperation({ client, f, arg, result, status, atMs }: NonLinearizable['operations'][number], t: Text) {
  const [fromMs = 0, toMs = null] = atMs ?? []
  const call = { client: client + 1, period: t.period({ fromMs, toMs }) }
  if (f === 'write') return t.wrote({ ...call, value: JSON.stringify(arg) })
  return status === 'ok' ? t.read({ ...call, value: JSON.stringify(result ?? null) }) : t.wasReading(call)
}

/** Returns the invariant's text. The mission says how to prevent a violation, because that depends on its protocol. */
export const linearizabilityText = ({ linearizable: t }: KitText, own: { prevention: string }): InvariantEntry => ({
  name: t.name,
  statement: t.statement,
  prevention: own.prevention,
  sentence: (violation: NonLinearizable) =>
    t.sentence({
      englishReason: explainNonLinearizable(violation),
      object: violation.object === '' ? null : violation.object,
      operations: violation.operations.map(operation => describeOperation(operation, t)).join(', '),
    }),
})
