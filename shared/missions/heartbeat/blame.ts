// Narrows a violation to one node's view of one peer, and to one job that depended on that view. Every node watches
// every other, so most of a node's mistakes and messages have nothing to do with a given violation.

import type { Fact, FactOf } from '../../sim/model/facts.ts'
import type { Mistake } from '../../sim/model/mistake.ts'
import type { NodeId } from '../../sim/model/types.ts'
import type { IncidentContext } from '../../sim/model/incident.ts'
import { arrivalOfRequest, sentBefore } from '../kit/incident-messages.ts'
import type { HeartbeatTypes } from './state.ts'

export type HeartbeatFact = Fact<HeartbeatTypes>
export type HeartbeatIncident = IncidentContext<HeartbeatTypes>

/** What an incident is about. `peer` is null if it is only about a reply. */
export interface Subject {
  node: NodeId
  peer: NodeId | null
  request: FactOf<'requested', HeartbeatTypes> | undefined
}

/** Returns whether a fact is the arrival of one of the peer's heartbeats at the node. */
export const isHeartbeatArrival = (fact: HeartbeatFact, { node, peer }: { node?: unknown; peer?: unknown }): boolean =>
  fact.kind === 'delivered' && fact.body.kind === 'heartbeat' && fact.node === node && fact.from === peer

/** Returns whether a fact is the node's suspicion of the peer, or the retraction of one. */
export const isBeliefChange = (fact: HeartbeatFact, kind: 'suspect' | 'trust', { node, peer }: Subject): boolean =>
  fact.kind === 'acted' &&
  fact.node === node &&
  fact.action.kind === kind &&
  'peer' in fact.action &&
  fact.action.peer === peer

/** Returns whether a wrong move can lead to a violation. Only a failure to act violates completeness or accuracy. */
export function couldCause(
  { node, n }: FactOf<'acted', HeartbeatTypes>,
  { invariant, values, because }: FactOf<'violated'>,
  _facts: unknown,
  { code }: Mistake,
): boolean {
  if (node !== values['node']) return false
  if (invariant === 'at-least-once') return code === 'earlyReply'
  return invariant === 'suspicion-earned' && (code === 'shortTimeout' || because.includes(n))
}

/** Returns whether a node ignored the very silence, or the very heartbeats, that a violation is about. */
export function couldDelayCause(
  trigger: HeartbeatFact,
  { n, invariant, values, because }: FactOf<'violated'>,
  facts: readonly HeartbeatFact[],
  mistake: Mistake,
): boolean {
  if (mistake.values['peer'] !== values['peer']) return false
  if (invariant === 'accuracy-returns') return mistake.code === 'lastingSuspicion' && trigger.n > Math.min(...because)
  const isSameSilence = !facts.slice(trigger.n, n).some(fact => isHeartbeatArrival(fact, values))
  return mistake.code === 'missedSuspicion' && isSameSilence
}

/** Returns the node's latest request whose job was still assigned to the peer at the end of `facts`. */
function findWaitingRequest(facts: readonly HeartbeatFact[], node: NodeId, peer: NodeId): Subject['request'] {
  const pending = new Map<string, NonNullable<Subject['request']>>()
  const workers = new Map<number, NodeId>()
  for (const fact of facts) {
    if (fact.node !== node) continue
    if (fact.kind === 'crashed') pending.clear()
    if (fact.kind === 'requested') pending.set(fact.request, fact)
    if (fact.kind === 'replied' || fact.kind === 'expired') pending.delete(fact.request)
    if (fact.kind === 'sent' && fact.body.kind === 'job') workers.set(fact.body.job, fact.to)
  }
  return [...pending.values()].findLast(({ operation }) => workers.get(operation.job) === peer)
}

/** Returns the node and the peer that an incident is about, and a client's request that was at stake. */
export function subjectOf({ facts, decision, violation, witness }: HeartbeatIncident): Subject {
  const node = String(violation?.values['node'] ?? decision.node)
  const named = violation?.values ?? (decision.kind === 'acted' ? decision.action : {})
  if (!('peer' in named)) return { node, peer: null, request: arrivalOfRequest(facts, witness[0] ?? decision) }
  const peer = String(named.peer)
  const moment = violation?.invariant === 'suspicion-earned' ? violation : decision
  return { node, peer, request: findWaitingRequest(facts.slice(0, moment.n), node, peer) }
}

/** Returns the sending of every attempt at the subject's job, and of every result. */
export const jobMessagesOf = (facts: readonly HeartbeatFact[], { request }: Subject, end: Fact | null) =>
  sentBefore(facts, end).filter(({ body }) => body.kind !== 'heartbeat' && body.job === request?.operation.job)

/** Returns the suspicion that a new heartbeat refuted, if the incident is about retracting one. */
export function findRefutedSuspicion(
  { facts, decision, violation, witness }: HeartbeatIncident,
  subject: Subject,
): HeartbeatFact | undefined {
  if (violation?.invariant === 'accuracy-returns') return witness[0]
  if (!isBeliefChange(decision, 'trust', subject)) return undefined
  return facts.slice(0, decision.n).findLast(fact => isBeliefChange(fact, 'suspect', subject))
}

/** Returns the heartbeat before the silence, the first and the last that were missed, and the messages of the job. */
export function involvedFacts(incident: HeartbeatIncident): HeartbeatFact[] {
  const { facts, decision, violation, witness } = incident
  const subject = subjectOf(incident)
  const end = violation ?? decision
  const silenceEnd = findRefutedSuspicion(incident, subject) ?? end
  const arrived = new Set(facts.slice(0, silenceEnd.n).flatMap(fact => (fact.kind === 'delivered' ? fact.message : [])))
  const heartbeats = sentBefore(facts, silenceEnd).filter(
    ({ node, to, body }) => body.kind === 'heartbeat' && node === subject.peer && to === subject.node,
  )
  const lastHeard = heartbeats.findLastIndex(({ message }) => arrived.has(message))
  return [
    heartbeats[lastHeard + 1],
    heartbeats.at(-1),
    ...jobMessagesOf(facts, subject, violation),
    heartbeats[lastHeard],
    subject.request,
    decision,
    ...witness,
  ].filter(fact => fact !== undefined)
}
