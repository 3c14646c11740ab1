// Finds the wrong moves that can lead to a violation, and the ballots and phases that explain a decision.

import type { Fact, FactOf } from '../../sim/model/facts.ts'
import type { Mistake } from '../../sim/model/mistake.ts'
import type { FactNo, NodeId } from '../../sim/model/types.ts'
import type { IncidentContext, SubjectQuery } from '../../sim/model/incident.ts'
import { indexFacts } from '../kit/fact-index.ts'
import { hasArrived, historyEndOf, historyOf, replyTo, sentIn } from '../kit/incident-messages.ts'
import { START_POSITION_FLIGHT } from './positions.ts'
import { acceptorState } from './protocol.ts'
import type { Decision, PaxosFactTypes, Proposal } from './state.ts'

export type PaxosFact = Fact<PaxosFactTypes>
export type PaxosIncident = IncidentContext<PaxosFactTypes>
type Sent = FactOf<'sent', PaxosFactTypes>

/** Returns what a node knew when it acted, if the fact is an action that is not routine. */
export const decisionIn = (fact: PaxosFact): Decision | null =>
  fact.kind === 'acted' ? (fact.action.decision ?? null) : null

/** Rules out the moves of other flights, and replies that the violation is not about. */
export function couldCause(
  move: FactOf<'acted', PaxosFactTypes>,
  { invariant, values, because }: FactOf<'violated'>,
  facts: readonly Fact[],
  mistake: Mistake,
): boolean {
  if (decisionIn(move)?.flight !== values['flight']) return false
  if (invariant === 'validity') return move.action.kind === 'propose' && move.action.value === values['value']
  // The promises allowed this value, so it can violate nothing else.
  if (mistake.code === 'unrequestedValue') return false
  if (move.action.kind === 'reply')
    return because.map(n => facts[n]).some(fact => fact?.kind === 'replied' && fact.request === move.request)
  // A proposal, however wrong, does not make anyone reply before it is chosen.
  return invariant !== 'chosen-before-said' || move.action.kind !== 'propose'
}

/**
 * Two gates come from a premature reply to the client, or from the mistake that violated agreement with the same two. A
 * gate that nobody wanted comes from the proposal that introduced it, because later proposers had to adopt it.
 */
export function causedComplaint(
  { decision, violation, witness }: PaxosIncident,
  { client, complaint }: FactOf<'complained'>,
): boolean {
  const move = decisionIn(decision)
  const { flight, value, firstValue } = complaint.values
  if (move === null || move.flight !== flight) return false
  if (complaint.code === 'unwantedGate')
    return move.kind === 'propose' && move.value === value && move.highestReport?.value !== value
  const gates = new Set([value, firstValue])
  if (move.kind === 'reply') return gates.has(move.value) && replyTo(witness, decision)?.client === client
  return gates.has(violation?.values['firstValue']) && gates.has(violation?.values['secondValue'])
}

/** Returns the flight that a fact concerns. Each is an instance of Paxos of its own. */
export function subjectOf({ fact, operation, message }: SubjectQuery<PaxosFactTypes>): string | undefined {
  const flight = fact.kind === 'violated' ? fact.values['flight'] : (decisionIn(fact) ?? operation ?? message)?.flight
  return typeof flight === 'number' ? String(flight) : undefined
}

/** Returns the flight that an incident is about, or 0 if it is about none. */
export const flightOf = ({ subject }: PaxosIncident): number => Number(subject)

/** A chosen proposal, with its majority and the disk write that completed it. */
type Choice = Proposal & { acceptors: NodeId[]; write: PaxosFact }

const requestsOfFlight = indexFacts<PaxosFact>(fact => (fact.kind === 'requested' ? fact.operation.flight : null))
const sentInFlight = indexFacts<PaxosFact>(fact => (fact.kind === 'sent' ? fact.body.flight : null))

/** Returns the size of a majority, if a decision among the facts gives it. */
function majorityIn(facts: readonly PaxosFact[]): number | undefined {
  for (const fact of facts) {
    const decision = decisionIn(fact)
    if (decision !== null && 'majority' in decision) return decision.majority
  }
  return undefined
}

/** Returns the first choice of each value for a flight, in order. */
export function listChoices(facts: readonly PaxosFact[], flight: number, majority = majorityIn(facts)): Choice[] {
  const byBallot = new Map<number, Set<NodeId>>()
  const choices: Choice[] = []
  for (const write of facts.filter(fact => fact.kind === 'stored')) {
    const { accepted } = acceptorState(write.disk, flight)
    if (accepted === null || choices.some(({ value }) => value === accepted.value)) continue
    const acceptors = (byBallot.get(accepted.ballot) ?? new Set<NodeId>()).add(write.node)
    byBallot.set(accepted.ballot, acceptors)
    if (acceptors.size === majority) choices.push({ ...accepted, acceptors: [...acceptors].toSorted(), write })
  }
  return choices
}

/**
 * Returns the choices that a reader must know of: those that disagree, or that a proposer respected or contradicted.
 */
export function relevantChoices(incident: PaxosIncident): Choice[] {
  const { facts, decision, mistake, violation, complaint } = incident
  const flight = flightOf(incident)
  const history = historyOf(incident)
  // Nothing is accepted in a flight before its first request, except in a start position.
  const start = flight === START_POSITION_FLIGHT ? 0 : requestsOfFlight(facts, flight)[0]?.n
  const choices = listChoices(history.slice(start), flight, majorityIn(history))
  if (choices.length > 1 || mistake === null || complaint !== null || violation?.invariant === 'agreement')
    return choices
  const move = decisionIn(decision)
  return choices.filter(({ value }) => move !== null && 'value' in move && move.value !== value)
}

/** Returns the messages about a flight, before the fact numbered `end` if that is given. */
export const messagesOf = (facts: readonly PaxosFact[], flight: number, end?: FactNo): Sent[] =>
  sentIn(sentInFlight(facts, flight, end))

/** Returns the Accepts that brought a chosen proposal to its majority, and the write that completed it. */
export const proofOf = (facts: readonly PaxosFact[], flight: number, { ballot, acceptors, write }: Choice) => [
  ...messagesOf(facts, flight, write.n).filter(
    ({ to, body }) => body.kind === 'accept' && body.ballot === ballot && acceptors.includes(to),
  ),
  write,
]

/** Returns the requests of one phase of a ballot, and the responses to them. */
const messagesOfPhase = (
  messages: readonly Sent[],
  ballot: number | undefined,
  request: 'prepare' | 'accept',
): Sent[] =>
  messages.filter(({ body }) => {
    const kind = body.kind === 'nack' ? body.rejectedKind : body.kind
    return body.ballot === ballot && (kind === request || kind === (request === 'prepare' ? 'promise' : 'accepted'))
  })

/** Returns the messages on which a decision rests: a phase of the node's ballot, or its part in competing ballots. */
function groundsOf(
  { facts, node, decision, mistake }: PaxosIncident,
  move: Decision,
  messages: readonly Sent[],
): Sent[] {
  const own = messages.filter(sent => sent.n < decision.n && (sent.node === node || sent.to === node))
  if ('promisedBallot' in move) {
    const promise = messagesOfPhase(own, move.promisedBallot, 'prepare').filter(
      ({ to, body }) => to !== node || body.kind === 'prepare',
    )
    const implied = promise.some(sent => sent.node === node) ? [] : messagesOfPhase(own, move.promisedBallot, 'accept')
    return [...promise, ...implied]
  }
  const ballot = own.findLast(sent => sent.node === node && sent.body.kind === 'prepare')?.body.ballot
  if (move.kind !== 'propose') return messagesOfPhase(own, ballot, 'accept')
  const first = messagesOfPhase(own, ballot, 'prepare')
  if (mistake?.code === 'tooFewPromises' || move.highestReport === null) return first
  const reported = messagesOfPhase(messages, move.highestReport.ballot, 'accept').filter(
    ({ body }) => body.kind === 'accept',
  )
  return [
    ...first.filter(sent => sent.body.kind === 'promise' && (mistake === null || hasArrived(facts, sent, decision.n))),
    ...reported,
  ]
}

/** Narrows an incident to the decision with its grounds and its response, and the Accepts of each chosen value. */
export function involvedFacts(incident: PaxosIncident, defaults: readonly PaxosFact[]): readonly PaxosFact[] {
  const { node, decision, witness } = incident
  const move = decisionIn(decision)
  const flight = flightOf(incident)
  const messages = messagesOf(incident.facts, flight, historyEndOf(incident))
  const accepts = relevantChoices(incident).flatMap(choice => proofOf(incident.facts, flight, choice))
  if (move === null) {
    const prepares = messages.filter(sent => sent.node === node && sent.body.kind === 'prepare')
    const latest = prepares.filter(({ body }) => body.ballot === prepares.at(-1)?.body.ballot)
    // A retry is drawn with the promises for the ballot that it abandons.
    const abandoned = incident.mistake?.code === 'earlyRetry' ? prepares.findLast(({ n }) => n < decision.n) : undefined
    return [...accepts, ...latest, ...messagesOfPhase(messages, abandoned?.body.ballot, 'prepare'), ...defaults]
  }
  const later = messagesOf(defaults, flight).filter(sent => sent.node === node && sent.n > decision.n)
  const respondedAtMs = Math.min(...later.map(({ atMs }) => atMs))
  const response = move.kind === 'reply' ? [] : later.filter(({ atMs }) => atMs === respondedAtMs)
  return [decision, ...witness, ...groundsOf(incident, move, messages), ...response, ...accepts]
}
