import type { Operation, OperationStatus } from '../../consistency/history.ts'
import type { Fact, FactOf } from '../../sim/model/facts.ts'
import type { InvariantReporter } from '../../sim/model/invariant.ts'
import type { Json, MissionTypes, RequestId } from '../../sim/model/types.ts'
import type { HistorySpec } from '../../sim/model/workload.ts'

/**
 * The fact that starts a client's operation: `requested` if the node accepts it immediately, otherwise `asked`.
 */
export type InvocationFact = FactOf<'asked'> | FactOf<'requested'>
/** A fact about a client's operation. */
export type CallFact = InvocationFact | FactOf<'replied' | 'expired' | 'unreachable'>

/**
 * The invocation or completion of a client's operation.
 *
 * - `called`: the client contacted its first node. Redirects are part of the same invocation.
 * - `answered`: a node replied before the deadline.
 * - `given-up`: the deadline passed, or the target of a redirect was unreachable. If `accepted` is true, a node had
 *   accepted the request and its outcome is unknown. Otherwise it cannot have had any effect.
 */
type CallEvent = { kind: 'called'; invocation: InvocationFact } | CallEnd
export type CallEnd =
  | { kind: 'answered'; invocation: InvocationFact; fact: FactOf<'replied'> }
  | { kind: 'given-up'; invocation: InvocationFact; fact: FactOf<'expired' | 'unreachable'>; accepted: boolean }

/** Pending operations in invocation order, and whether any node has accepted each. Plain JSON. */
export interface PendingCalls {
  [request: RequestId]: { invocation: InvocationFact; accepted: boolean }
}

/**
 * Updates `pending` with `fact` and returns the resulting invocation or completion, or null if there is none. O(1). A
 * request that reached no node produces no event: no fact records its operation, and it cannot have had any effect.
 */
export function trackCall(pending: PendingCalls, fact: Fact): CallEvent | null {
  if (!('client' in fact)) return null
  const call = pending[fact.request]
  switch (fact.kind) {
    case 'asked':
    case 'requested':
      if (call === undefined) {
        pending[fact.request] = { invocation: fact, accepted: fact.kind === 'requested' }
        return { kind: 'called', invocation: fact }
      }
      // The request was redirected, or a paused or slow node has now accepted it.
      if (fact.kind === 'requested') call.accepted = true
      return null
    case 'replied':
    case 'expired':
    case 'unreachable': {
      if (call === undefined) return null
      delete pending[fact.request]
      const { invocation, accepted } = call
      return fact.kind === 'replied'
        ? { kind: 'answered', invocation, fact }
        : { kind: 'given-up', invocation, fact, accepted }
    }
    default:
      return null
  }
}

/** Returns a pending operation in the format of a history. Its id is the number of its invocation. */
export function pendingOperationOf<S extends MissionTypes>(
  spec: HistorySpec<S>,
  invocation: InvocationFact,
): Operation {
  const { n, client, atMs, operation } = invocation
  const { f, key, arg } = spec.call(operation as S['operation'])
  return { id: n, client, f, key, arg, status: 'info', call: n, ret: null, result: undefined, atMs: [atMs, null] }
}

/** Returns an operation's status and result in the format of a history. */
export function completionOf<S extends MissionTypes>(
  spec: HistorySpec<S>,
  end: CallEnd,
): { status: OperationStatus; result: Json | undefined } {
  return end.kind === 'answered'
    ? spec.response(end.invocation.operation as S['operation'], end.fact.reply as S['reply'])
    : { status: end.accepted ? 'info' : 'fail', result: undefined }
}

/** Returns fact handlers that pass every fact about a client's operation to `handle`. */
export const onCallFacts = <T>(handle: (state: T, fact: CallFact, checker: InvariantReporter) => void) => ({
  asked: handle,
  requested: handle,
  replied: handle,
  expired: handle,
  unreachable: handle,
})
