// Finds the wrong moves that can lead to a violation, and the votes and heartbeats that explain a decision.

import type { Fact, FactOf } from '../../sim/model/facts.ts'
import type { Mistake } from '../../sim/model/mistake.ts'
import type { IncidentContext } from '../../sim/model/incident.ts'
import { indexFacts } from '../kit/fact-index.ts'
import { factsBefore, findTrigger, historyEndOf, sentIn } from '../kit/incident-messages.ts'
import { electionsUntil, sentInTerm, votingOf } from '../kit/raft-story.ts'
import type { ElectionTypes } from './state.ts'

type ElectionFact = Fact<ElectionTypes>
type ElectionIncident = IncidentContext<ElectionTypes>
type Sent = FactOf<'sent', ElectionTypes>

/** The acks of a heartbeat that is younger than this may be missing without any fault. */
const ROUND_TRIP_MS = 6_000

/** The invariants that only a mistake in the same term can violate. */
const INVARIANTS_OF_ONE_TERM = new Set(['one-vote', 'election-safety', 'quorum-to-lead'])

/** Rules out replies and terms that the violation is not about, and unpersisted writes that were never forgotten. */
export function couldCause(
  { n, node, action, request }: FactOf<'acted', ElectionTypes>,
  { invariant, because, values }: FactOf<'violated'>,
  facts: readonly ElectionFact[],
  mistake: Mistake,
): boolean {
  if (invariant === 'leader-serves' && action.kind !== 'serve') return false
  if (mistake.code === 'notPersisted') return n < Math.min(...because)
  const isPersisted = !('durable' in action) || action.durable
  if (isPersisted && INVARIANTS_OF_ONE_TERM.has(invariant) && mistake.values['term'] !== values['term']) return false
  if (action.kind !== 'serve') return true
  // The reply of the later term is in the witness too, but it is not the stale one.
  if (invariant === 'no-stale-serve' && node !== values['node']) return false
  return because.map(cited => facts[cited]).some(fact => fact?.kind === 'replied' && fact.request === request)
}

/** Returns whether the decision gave the client a wrong one of the two replies that it compares. */
export function causedComplaint(
  { facts, node, decision, mistake }: ElectionIncident,
  { n, client, complaint }: FactOf<'complained'>,
): boolean {
  const isStale = complaint.code === 'earlierTerm'
  const canHarm = mistake?.code === 'notLeader' || (mistake?.code === 'noLease' && isStale)
  if (!canHarm || mistake.values['term'] !== complaint.values['term']) return false
  const replies = facts.slice(0, n).filter(fact => fact.kind === 'replied' && fact.client === client)
  return replies.slice(isStale ? -1 : -2).some(reply => reply.node === node && reply.atMs === decision.atMs)
}

/** Returns the restart that obliged the node to wait, if it did not. */
export const ignoredRestart = ({ facts, node, decision, mistake }: ElectionIncident): ElectionFact | undefined =>
  mistake?.values['after'] === 'restart'
    ? facts.slice(0, decision.n).findLast(fact => fact.kind === 'restarted' && fact.node === node)
    : undefined

/** Returns whether the decision is a move in an election, and not one about leading or serving. */
export const isAboutVotes = ({ decision }: ElectionIncident): boolean =>
  decision.kind === 'acted' &&
  ['grant-vote', 'deny-vote', 'count-vote', 'start-election', 'become-leader'].includes(decision.action.kind)

/** Returns the last heartbeat of its term that a node received before it served as a follower. That explains it all. */
function ignoredHeartbeat({ facts, node, decision, mistake }: ElectionIncident): ElectionFact | undefined {
  if (mistake?.code !== 'notLeader') return undefined
  return factsBefore(facts, decision, 'delivered').findLast(
    fact => fact.node === node && fact.body.kind === 'heartbeat' && fact.body.term === mistake.values['term'],
  )
}

/** Returns the elections of other nodes that the violation is about or, without one, that replaced the node. */
export function rivalElections(incident: ElectionIncident) {
  const { node, mistake, violation } = incident
  if (violation === null && mistake !== null && mistake.code !== 'noLease') return []
  const isLeaderKnown = ignoredHeartbeat(incident) !== undefined && violation?.invariant !== 'no-stale-serve'
  const elections = electionsUntil(incident).filter(
    ({ isMinority, doubleVoter }) => !isLeaderKnown || isMinority || doubleVoter !== null,
  )
  const { term, laterTerm, higherTerm } = violation?.values ?? {}
  const latestTerm = isAboutVotes(incident) ? null : elections.at(-1)?.term
  const rivalTerm = violation === null ? latestTerm : (laterTerm ?? higherTerm ?? term)
  return elections.filter(election => election.term === rivalTerm && election.leader !== node)
}

/**
 * Returns the node's latest heartbeat that there was time to acknowledge, with its acks. In a safe round with a
 * successor, it is the latest before that one stood for election, whose loss explains both leaders.
 */
function lastRenewal(incident: ElectionIncident, term: number): Sent[] {
  const { facts, node, decision, violation } = incident
  const successor = violation === null ? rivalElections(incident).find(election => election.term > term) : undefined
  const end = sentInTerm(facts, successor?.term, decision.n).find(sent => sent.node === successor?.leader) ?? decision
  const ofTerm = sentIn(sentInTerm(facts, term, decision.n))
  const own = ofTerm.filter(sent => sent.node === node && sent.body.kind === 'heartbeat')
  const heartbeat = (own.findLast(({ atMs }) => atMs <= end.atMs - ROUND_TRIP_MS) ?? own[0])?.body
  if (heartbeat?.kind !== 'heartbeat') return []
  const acks = ofTerm.filter(({ to, body }) => to === node && body.kind === 'heartbeat-ack')
  return [...own, ...acks].filter(({ body }) => 'seq' in body && body.seq === heartbeat.seq)
}

/** Looks up the heartbeats to a node, by "sent A" or "delivered A". */
const heartbeatsAt = indexFacts<ElectionFact>(fact => {
  if (!('body' in fact) || fact.body.kind !== 'heartbeat') return null
  return fact.kind === 'sent' ? `sent ${fact.to}` : `${fact.kind} ${fact.node}`
})

/** Returns the messages from which the node knew, or failed to learn, what its decision depends on. */
function groundsOf(incident: ElectionIncident): ElectionFact[] {
  const { facts, node, decision, mistake } = incident
  const past = facts.slice(0, decision.n)
  const latest = past.findLast((fact): fact is Sent => fact.kind === 'sent' && fact.node === node)
  const term = Number(mistake?.values['term'] ?? latest?.body.term ?? 0)
  if (mistake?.code === 'earlyVote' || mistake?.code === 'earlyElection')
    return ignoredRestart(incident) === undefined ? heartbeatsAt(facts, `delivered ${node}`, decision.n).slice(-1) : []
  const trigger = findTrigger(incident)
  if (isAboutVotes(incident) && trigger?.body.kind === 'request-vote')
    return votingOf(facts, node, trigger.body.term, historyEndOf(incident))
  const candidacy = votingOf(facts, node, term, decision.n).filter(
    sent => (sent.body.kind === 'vote' ? sent.to : sent.node) === node,
  )
  if (isAboutVotes(incident)) return candidacy
  const ignored = ignoredHeartbeat(incident)
  if (ignored !== undefined) return [ignored]
  const heartbeats = sentIn(heartbeatsAt(facts, `sent ${node}`, decision.n)).filter(({ body }) => body.term >= term)
  if (mistake?.code === 'notLeader' || mistake?.code === 'heartbeatAsNonLeader')
    return [...heartbeats.slice(-1), ...candidacy]
  return [...lastRenewal(incident, term), ...heartbeats.slice(0, 1), ...heartbeats.slice(-1)]
}

/** Returns the arrival of the newest request that is still waiting at the node, if the decision names none. */
function waitingRequest({ facts, node, decision }: ElectionIncident): ElectionFact[] {
  if (decision.kind !== 'acted') return []
  const latest = new Map<string, ElectionFact>()
  for (const fact of facts.slice(0, decision.n)) if ('client' in fact) latest.set(fact.request, fact)
  return [...latest.values()].filter(fact => fact.kind === 'requested' && fact.node === node).slice(-1)
}

/** Narrows an incident to the decision with its grounds and its response, the witness, and rivals' votes. */
export function involvedFacts(incident: ElectionIncident, defaults: readonly ElectionFact[]): ElectionFact[] {
  const { node, decision, mistake, violation, witness } = incident
  const isAboutWaiting = mistake === null && violation === null && !isAboutVotes(incident)
  // Another leader's heartbeat only proves that it led, which its lane shows.
  const proof = witness.filter(
    fact => fact.kind !== 'sent' || fact.body.kind !== 'heartbeat' || (fact.node === node && fact.n > decision.n),
  )
  const response = sentIn(defaults).filter(
    sent => sent.node === node && sent.n > decision.n && sent.body.kind !== 'heartbeat-ack',
  )
  return [
    decision,
    ...proof,
    ...(isAboutWaiting ? waitingRequest(incident) : response),
    ...groundsOf(incident),
    ...rivalElections(incident).flatMap(({ facts }) => facts),
  ]
}
