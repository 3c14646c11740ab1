// Rules out the wrong moves that did not lead to a violation. Students often answer early without harm, so several
// operations in one witness may have broken a rule.

import type { Fact, FactOf } from '../../sim/model/facts.ts'
import type { IncidentContext } from '../../sim/model/incident.ts'
import { isNewerVersion } from './state.ts'
import type { Coordination, Key, QuorumStoreTypes, Version } from './state.ts'

type StoreFact = Fact<QuorumStoreTypes>
export type Reply = FactOf<'replied', QuorumStoreTypes> & { reply: { key: Key; version: Version } }

export const isReply = (fact: StoreFact | undefined): fact is Reply =>
  fact?.kind === 'replied' && fact.reply.kind !== 'failed'

/** Returns whether `earlier` was sent before the request of `later` arrived, and yet has the newer version. */
export const outranks = (earlier: Reply, later: Reply): boolean =>
  earlier.atMs <= later.atMs - later.tookMs && isNewerVersion(earlier.reply.version, later.reply.version)

/** Returns the last read that is older than one of the replies before it. */
export const findStaleRead = (replies: readonly Reply[]): Reply | undefined =>
  replies.findLast(read => read.reply.kind === 'value' && replies.some(other => outranks(other, read)))

function hadTooFewResponses({ request }: Reply, facts: readonly StoreFact[]): boolean {
  const move = facts.findLast(fact => fact.kind === 'acted' && fact.request === request)
  if (move?.kind !== 'acted' || !('responses' in move.action) || !('readQuorum' in move.action)) return false
  return Number(move.action.responses) < Number(move.action.readQuorum)
}

export function couldCause(
  { action, request }: FactOf<'acted', QuorumStoreTypes>,
  { invariant, because }: FactOf<'violated'>,
  facts: readonly StoreFact[],
): boolean {
  if ('durable' in action && !action.durable) return true
  if (invariant === 'quorum-before-ack') return action.kind === 'reply-ok'
  if (action.kind === 'set-quorum-sizes') return true
  const replies = because.map(n => facts[n]).filter(isReply)
  const outranked = findStaleRead(replies) ?? replies.findLast(write => replies.some(other => outranks(other, write)))
  if (outranked === undefined || request === outranked.request) return true
  // A query that had a quorum misses only a value that was itself returned or acknowledged without one.
  const isMissed = replies.some(reply => reply.request === request && outranks(reply, outranked))
  return isMissed && !action.kind.startsWith('store') && !hadTooFewResponses(outranked, facts)
}

/** Returns the two replies of a witness that contradict each other: `older` came later, but has the older version. */
export function findConflict(witness: readonly StoreFact[]): { newer: Reply; older: Reply } | undefined {
  const replies = witness.filter(isReply)
  const missedBy = (later: Reply) =>
    replies.findLast(other => other.reply.key === later.reply.key && outranks(other, later))
  const older = findStaleRead(replies) ?? replies.findLast(missedBy)
  const newer = older && missedBy(older)
  return older && newer && { newer, older }
}

/**
 * Narrows an incident to the decision's operation and the two that conflict, and to the phase of each that matters: the
 * stores of a value that was missed, and the queries that missed it.
 */
export function involvedFacts(
  { decision, witness }: IncidentContext<QuorumStoreTypes>,
  defaults: readonly StoreFact[],
): readonly StoreFact[] {
  const conflict = findConflict(witness)
  if (conflict === undefined) return defaults
  const { newer, older } = conflict
  const messagesOf = ({ node, local, n }: Reply, phase: Coordination['phase']): StoreFact[] =>
    defaults.filter(
      fact =>
        fact.kind === 'sent' &&
        fact.n < n &&
        fact.body.operationId === `${node}${local}` &&
        fact.body.kind.startsWith(phase),
    )
  const stores = messagesOf(newer, 'store')
  return [
    decision,
    older,
    newer,
    ...messagesOf(older, 'query'),
    ...(stores.length > 0 ? stores : messagesOf(newer, 'query')),
  ]
}
