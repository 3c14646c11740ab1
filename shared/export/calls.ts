import { trackCall } from '../invariants/replication/calls.ts'
import type { InvocationFact, CallEvent, PendingCalls } from '../invariants/replication/calls.ts'
import type { Fact } from '../sim/model/facts.ts'

/**
 * Returns the start or end of a client operation that `fact` represents, or null. Also updates `open`, the operations
 * that have started but not yet ended.
 */
export function callEventOf(open: PendingCalls, fact: Fact): CallEvent | null {
  switch (fact.kind) {
    case 'asked':
    case 'requested':
    case 'replied':
    case 'expired':
    case 'unreachable':
      return trackCall(open, fact)
    default:
      return null
  }
}

/** Yields the fact that began each client operation, in order. */
export function* invocationsIn(facts: Iterable<Fact>): Generator<InvocationFact, void, void> {
  const open: PendingCalls = {}
  for (const fact of facts) {
    const event = callEventOf(open, fact)
    if (event?.kind === 'called') yield event.invocation
  }
}
