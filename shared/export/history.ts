import type { History, Operation } from '../consistency/history.ts'
import { endOf } from '../invariants/replication/calls.ts'
import type { OpenCalls } from '../invariants/replication/calls.ts'
import type { Fact } from '../sim/model/facts.ts'
import type { HistorySpec } from '../sim/model/scenario.ts'
import type { RequestId, MissionTypes } from '../sim/model/types.ts'
import { callEventOf } from './calls.ts'

/**
 * Builds the history of client operations from a round's facts, in linear time. `call` and `ret` are the fact numbers
 * of the invocation and the response. An operation that the client abandoned, or that is still open when the facts end,
 * is `info`. If the client abandoned it before any node began processing it, it is `fail`, and `ret` marks that moment.
 */
export function historyOf(facts: Iterable<Fact>, spec: HistorySpec<MissionTypes>): History {
  const operations: Operation[] = []
  const places = new Map<RequestId, number>()
  const open: OpenCalls = {}
  for (const fact of facts) {
    const event = callEventOf(open, fact)
    if (event?.kind === 'called') {
      const { invocation } = event
      const { f, key, arg } = spec.call(invocation.operation)
      places.set(invocation.request, operations.length)
      operations.push({
        id: operations.length,
        client: invocation.customer,
        f,
        key,
        arg,
        status: 'info',
        call: invocation.n,
        ret: null,
        result: undefined,
        atMs: [invocation.atMs, null],
      })
    } else if (event !== null) {
      const { invocation, fact } = event
      const place = places.get(invocation.request) ?? -1
      const operation = operations[place]
      const { status, result } = endOf(spec, event)
      if (operation === undefined || status === 'info') continue
      operations[place] = {
        ...operation,
        status,
        ret: fact.n,
        result: status === 'ok' ? result : undefined,
        atMs: [invocation.atMs, fact.atMs],
      }
    }
  }
  return { model: { type: spec.model, init: spec.init }, operations }
}
