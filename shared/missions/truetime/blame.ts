// Rules out the wrong moves that did not lead to a violation. A commit that is a little early often does no harm, so
// the causal past of a violation may hold many wrong moves.

import type { Fact, FactOf } from '../../sim/model/facts.ts'
import type { IncidentContext, SubjectQuery } from '../../sim/model/incident.ts'
import { factsOfKind } from '../kit/fact-index.ts'
import { arrivalOfRequest, factsBefore } from '../kit/incident-messages.ts'
import type { Mistake } from './protocol.ts'
import type { AnswerDetails, TrueTimeFactTypes, TrueTimeTypes } from './state.ts'

export type ReplyFact = FactOf<'replied', TrueTimeTypes>

/** Returns whether a reply passed this answer on to a client. */
const carriesAnswer = ({ reply }: ReplyFact, { key, timestamp, value }: AnswerDetails): boolean =>
  reply.kind === 'value' && reply.key === key && reply.timestamp === timestamp && reply.version.value === value

export function couldCause(
  { action, request }: FactOf<'acted', TrueTimeFactTypes>,
  { invariant, because }: FactOf<'violated'>,
  facts: readonly Fact<TrueTimeTypes>[],
  mistake: Mistake,
): boolean {
  const replies = because.map(n => facts[n]).filter(fact => fact?.kind === 'replied')
  const [earlier, later] = replies
  switch (action.kind) {
    case 'commit': {
      if (invariant === 'snapshot-read' || earlier === undefined || later === undefined) return false
      const { key, version } = earlier.reply
      // If the later request was a read that could see the write, the commit was not too early for it.
      const wasVisible =
        invariant === 'no-stale-read' && later.reply.kind === 'value' && later.reply.timestamp >= version.timestamp
      return action.key === key && action.timestamp === version.timestamp && !wasVisible
    }
    case 'assign':
      if (invariant === 'snapshot-read')
        return mistake.code !== 'lowTimestamp' && replies.some(reply => reply.request === request)
      return request === later?.request && action.latest > (earlier?.reply.version.timestamp ?? Infinity)
    case 'answer-client':
    case 'answer-peer':
      return invariant !== 'external-consistency' && replies.some(reply => carriesAnswer(reply, action))
    default:
      return false
  }
}

/** Returns the key that a fact concerns. Only external consistency compares the requests for different keys. */
export function subjectOf({ fact, operation, message }: SubjectQuery<TrueTimeTypes>): string | null | undefined {
  if (fact.kind === 'violated' && fact.invariant === 'external-consistency') return null
  return operation?.key ?? (message && 'key' in message ? message.key : undefined)
}

/** Narrows a fact to an action with its `extraFactFields`. */
export const isMove = (fact: Fact<TrueTimeTypes>): fact is FactOf<'acted', TrueTimeFactTypes> => fact.kind === 'acted'

/**
 * Returns the replies of an incident: those of its witness or, without a violation, the one that the decision led to.
 */
export function repliesOf(incident: IncidentContext<TrueTimeTypes>): ReplyFact[] {
  const { facts, decision, violation, complaint, witness } = incident
  // The witness cites the highest timestamp of any client, but a client compares with its own write.
  if (complaint?.complaint.code === 'wrongOrder') {
    const isCited = ({ client, request, reply }: ReplyFact): boolean =>
      request === complaint.request ||
      (client === complaint.client &&
        reply.kind === 'committed' &&
        reply.version.timestamp === complaint.complaint.values['committed'])
    return factsBefore(facts, complaint, 'replied').filter(isCited)
  }
  if (violation !== null || !isMove(decision)) return witness.filter(fact => fact.kind === 'replied')
  const { action, request } = decision
  const isOutcome = (fact: ReplyFact): boolean =>
    action.kind === 'answer-peer' ? carriesAnswer(fact, action) : fact.request === request
  return factsOfKind(facts, 'replied')
    .filter(({ n }) => n >= decision.n)
    .filter(fact => fact.kind === 'replied')
    .filter(isOutcome)
    .slice(0, 1)
}

/**
 * Narrows an incident to its reads. To a correct commit it adds the node's last poll before the write arrived, which
 * shows why the wait was as long as it was.
 */
export function involvedFacts(
  incident: IncidentContext<TrueTimeTypes>,
  defaults: readonly Fact<TrueTimeTypes>[],
): readonly Fact<TrueTimeTypes>[] {
  const { facts, node, decision, mistake } = incident
  const replies = repliesOf(incident)
  const readIds = new Set(replies.map(reply => `${reply.node}${reply.local}`))
  const reads = defaults.filter(fact => fact.kind === 'sent' && 'readId' in fact.body && readIds.has(fact.body.readId))
  const core = [decision, ...replies, ...reads]
  if (!isMove(decision) || 'value' in decision.action || mistake !== null) return core
  const arrival = arrivalOfRequest(facts, decision) ?? decision
  const sent = factsBefore(facts, decision, 'sent').filter(fact => fact.node === node || fact.to === node)
  const poll = sent.findLast(({ n, body }) => n < arrival.n && body.kind === 'time-request')?.body
  if (poll?.kind !== 'time-request') return core
  return [...core, ...sent.filter(({ body }) => 'sentAtMs' in body && body.sentAtMs === poll.sentAtMs)]
}
