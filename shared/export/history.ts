import type { History, Operation } from '../consistency/history.ts'
import { completionOf, pendingOperationOf, trackCall } from '../invariants/replication/calls.ts'
import type { PendingCalls, InvocationFact } from '../invariants/replication/calls.ts'
import type { Fact } from '../sim/model/facts.ts'
import type { MissionTypes, RequestId } from '../sim/model/types.ts'
import type { HistorySpec } from '../sim/model/workload.ts'

/** Yields the fact that began each client operation, in order. */
export function* invocationsIn(facts: Iterable<Fact>): Generator<InvocationFact, void, void> {
  const open: PendingCalls = {}
  for (const fact of facts) {
    const event = trackCall(open, fact)
    if (event?.kind === 'called') yield event.invocation
  }
}

/**
 * Builds the history of client operations from a round's facts, in linear time. `call` and `ret` are the fact numbers
 * of the invocation and the response. An operation that the client abandoned, or that is still open when the facts end,
 * is `info`. If the client abandoned it before any node began processing it, it is `fail`, and `ret` marks that moment.
 */
export function historyOf(facts: Iterable<Fact>, spec: HistorySpec<MissionTypes>): History {
  const operations: Operation[] = []
  const indexByRequest = new Map<RequestId, number>()
  const open: PendingCalls = {}
  for (const fact of facts) {
    const event = trackCall(open, fact)
    if (event === null || spec.includes?.(event.invocation.operation) === false) continue
    if (event.kind === 'called') {
      const { invocation } = event
      indexByRequest.set(invocation.request, operations.length)
      operations.push({ ...pendingOperationOf(spec, invocation), id: operations.length })
    } else {
      const { invocation, fact } = event
      const index = indexByRequest.get(invocation.request) ?? -1
      const operation = operations[index]
      const { status, result } = completionOf(spec, event)
      if (operation === undefined || status === 'info') continue
      operations[index] = {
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
