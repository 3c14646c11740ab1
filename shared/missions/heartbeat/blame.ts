// Narrows an incident to one node's view of one peer, and to one job that depended on that view. Every node watches
// every other, so most of a node's mistakes and messages have nothing to do with a given incident.

import type { Fact, FactOf } from '../../sim/model/facts.ts'
import type { Mistake } from '../../sim/model/mistake.ts'
import type { NodeId } from '../../sim/model/types.ts'
import { harmOf } from '../../sim/model/incident.ts'
import type { IncidentContext, SubjectQuery } from '../../sim/model/incident.ts'
import { indexFacts } from '../kit/fact-index.ts'
import { arrivalOfRequest, factsBefore, hasArrived, isAction, sentIn } from '../kit/incident-messages.ts'
import { isNewerHeartbeat } from './state.ts'
import type { HeartbeatId, HeartbeatTypes } from './state.ts'

export type HeartbeatFact = Fact<HeartbeatTypes>
export type HeartbeatIncident = IncidentContext<HeartbeatTypes>

/** What an incident is about. `peer` is null if it is only about a reply. */
export interface Focus {
  node: NodeId
  peer: NodeId | null
  request: FactOf<'requested', HeartbeatTypes> | undefined
}

type Pair = Pick<Focus, 'node' | 'peer'>

const heartbeatsOnLink = indexFacts<HeartbeatFact>(fact =>
  fact.kind === 'sent' && fact.body.kind === 'heartbeat' ? `${fact.node} ${fact.to}` : null,
)
const heartbeatArrivalsOnLink = indexFacts<HeartbeatFact>(fact =>
  fact.kind === 'delivered' && fact.body.kind === 'heartbeat' ? `${fact.from} ${fact.node}` : null,
)
const messagesOfJob = indexFacts<HeartbeatFact>(fact =>
  fact.kind === 'sent' && fact.body.kind !== 'heartbeat' ? fact.body.job : null,
)
const jobFactsAtNode = indexFacts<HeartbeatFact>(fact =>
  ['crashed', 'requested', 'replied', 'expired'].includes(fact.kind) ||
  (fact.kind === 'sent' && fact.body.kind === 'job')
    ? fact.node
    : null,
)

/** Returns whether a fact is the arrival of one of the peer's heartbeats at the node. */
export const isHeartbeatArrival = (fact: HeartbeatFact, { node, peer }: { node?: unknown; peer?: unknown }): boolean =>
  fact.kind === 'delivered' && fact.body.kind === 'heartbeat' && fact.node === node && fact.from === peer

/** Returns whether a fact is the node's suspicion of the peer, or its confirmation or retraction. */
export const isBeliefChange = (
  fact: HeartbeatFact,
  kind: 'suspect' | 'confirm' | 'trust',
  { node, peer }: Pair,
): boolean => isAction(fact, kind) && fact.node === node && 'peer' in fact.action && fact.action.peer === peer

/** Returns whether a fact is a suspicion that still lacked a second opinion. */
export const isUnconfirmedSuspicion = (fact: HeartbeatFact): boolean =>
  isAction(fact, 'suspect') && 'isConfirmed' in fact.action && fact.action.isConfirmed === false

/** Returns whether the node takes the peer's jobs away in a fact: by a suspicion, or by its later confirmation. */
export const takesJobs = (fact: HeartbeatFact, pair: Pair): boolean =>
  isBeliefChange(fact, 'confirm', pair) || (isBeliefChange(fact, 'suspect', pair) && !isUnconfirmedSuspicion(fact))

/** Returns the watched peer or, for a reply without a result, the job. Otherwise a job can pass through any peer. */
export function subjectOf({ fact, mistake, message }: SubjectQuery<HeartbeatTypes>): string | undefined {
  const values = mistake?.values ?? (fact.kind === 'violated' ? fact.values : {})
  if ('peer' in values) return String(values['peer'])
  if ('job' in values) return `job ${String(values['job'])}`
  if (fact.kind === 'acted' && 'peer' in fact.action) return fact.action.peer
  return fact.kind === 'sent' && message?.kind === 'heartbeat' ? fact.node : undefined
}

/** Returns the heartbeats of the silence. A node counts that from its restart, so earlier ones are no part of it. */
function missed(incident: HeartbeatIncident): HeartbeatFact[] {
  const { facts, node, decision } = incident
  const restart = factsBefore(facts, decision, 'restarted').findLast(fact => fact.node === node)
  return sentIn(involvedFacts(incident)).filter(({ n, body }) => body.kind === 'heartbeat' && n > (restart?.n ?? -1))
}

/** Returns the crash that went undetected, if the harm is one. */
const findUndetectedCrash = ({ witness }: HeartbeatIncident) => witness.find(({ kind }) => kind === 'crashed')

/** The fault that matters is the undetected crash, or the one that kept a heartbeat away. A normal gap needs none. */
export const exposedBy = {
  hastySuspicion: [{ missed }],
  missedSuspicion: [{ find: findUndetectedCrash }, { missed }],
  staleTrust: [{ missed }],
} as const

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

/** Returns the node's latest request whose job was still assigned to the peer just before the fact `end`. */
function findWaitingRequest(facts: readonly HeartbeatFact[], { node, peer }: Pair, end: Fact): Focus['request'] {
  const pending = new Map<string, NonNullable<Focus['request']>>()
  const workers = new Map<number, NodeId>()
  for (const fact of jobFactsAtNode(facts, node, end.n)) {
    if (fact.kind === 'crashed') pending.clear()
    if (fact.kind === 'requested') pending.set(fact.request, fact)
    if (fact.kind === 'replied' || fact.kind === 'expired') pending.delete(fact.request)
    if (fact.kind === 'sent' && fact.body.kind === 'job') workers.set(fact.body.job, fact.to)
  }
  return [...pending.values()].findLast(({ operation }) => workers.get(operation.job) === peer)
}

/** Returns the node and the peer that an incident is about, and a client's request that was at stake. */
export function focusOf(incident: HeartbeatIncident): Focus {
  const { facts, decision, mistake, violation, complaint, witness, subject } = incident
  const node = String(violation?.values['node'] ?? decision.node)
  // A Wait and an overdue card name no peer, but their subject may.
  const ofSubject = subject === null || subject === node || subject.startsWith('job ') ? {} : { peer: subject }
  const named = violation?.values ??
    mistake?.values ?? { ...ofSubject, ...(decision.kind === 'acted' && decision.action) }
  if (!('peer' in named)) return { node, peer: null, request: arrivalOfRequest(facts, witness[0] ?? decision) }
  const peer = String(named.peer)
  if (complaint !== null) return { node, peer, request: arrivalOfRequest(facts, complaint) }
  const moment = violation?.invariant === 'suspicion-earned' ? violation : decision
  return { node, peer, request: findWaitingRequest(facts, { node, peer }, moment) }
}

/** Returns the sending of every attempt at a request's job and of every result, up to the instant of `end`. */
export const jobMessagesOf = (facts: readonly HeartbeatFact[], { request }: Focus, end: Fact | null) =>
  sentIn(messagesOfJob(facts, request?.operation.job)).filter(
    ({ n, atMs }) => n >= (request?.n ?? 0) && atMs <= (end?.atMs ?? atMs),
  )

/** The complaint that each wrong belief can cause. A client that gave up might have done so anyway. */
const COMPLAINTS: { readonly [mistake: string]: string } = {
  earlySuspicion: 'ranTwice',
  hastySuspicion: 'ranTwice',
  missedSuspicion: 'stuck',
  staleTrust: 'stuck',
}

/** Returns the arrival of the peer's first new heartbeat between a decision and a complaint. */
function findReturn({ facts, decision }: HeartbeatIncident, focus: Focus, complaint: Fact): HeartbeatFact | undefined {
  let newest: HeartbeatId | null = null
  for (const fact of heartbeatArrivalsOnLink(facts, `${focus.peer} ${focus.node}`, complaint.n)) {
    if (fact.kind !== 'delivered' || fact.body.kind !== 'heartbeat') continue
    if (!isNewerHeartbeat(fact.body, newest)) continue
    if (fact.n > decision.n) return fact
    newest = fact.body
  }
  return undefined
}

/**
 * Returns whether a mistake took the client's job from a peer that was heard again before the timeout, or left it there
 * until the same silence had grown too long.
 */
export function causedComplaint(incident: HeartbeatIncident, complaint: FactOf<'complained'>): boolean {
  const { facts, node, decision, mistake, subject } = incident
  const { code, values } = complaint.complaint
  if (COMPLAINTS[mistake?.code ?? ''] !== code || values['worker'] !== subject || !complaint.nodes.includes(node ?? ''))
    return false
  const focus = focusOf({ ...incident, complaint })
  if (code === 'ranTwice') {
    const timeoutAtMs = decision.atMs + Number(mistake?.values['limitMs']) - Number(mistake?.values['silenceMs'])
    if ((findReturn(incident, focus, complaint)?.atMs ?? Infinity) >= timeoutAtMs) return false
  }
  const sequel = facts.slice(decision.n, complaint.n).filter(({ atMs }) => atMs >= decision.atMs)
  const end = sequel.find(fact => isBeliefChange(fact, 'suspect', focus) || isHeartbeatArrival(fact, focus))
  const [attempt, ...others] = jobMessagesOf(facts, focus, complaint).filter(({ to }) => to === subject)
  if (end?.kind !== 'acted' || attempt?.node !== focus.node || others.length > 0) return false
  if (mistake?.values['isLate'] === true && attempt.atMs < decision.atMs) return false
  const restart = facts.slice(attempt.n, complaint.n).find(fact => takesJobs(fact, focus))
  // A job that also had to wait for a second opinion would have been stuck without the mistake too.
  if (restart === undefined || code === 'stuck') return end === restart
  return end === facts.slice(0, restart.n + 1).findLast(fact => isBeliefChange(fact, 'suspect', focus))
}

/** Returns the suspicion that a new heartbeat refuted, if the incident is about retracting one. */
export function findRefutedSuspicion(
  { facts, decision, mistake, violation, witness }: HeartbeatIncident,
  focus: Focus,
): HeartbeatFact | undefined {
  if (violation?.invariant === 'accuracy-returns') return witness[0]
  const isRefuted = mistake === null ? isBeliefChange(decision, 'trust', focus) : mistake.code === 'lastingSuspicion'
  return isRefuted ? facts.slice(0, decision.n).findLast(fact => isBeliefChange(fact, 'suspect', focus)) : undefined
}

/** Returns the heartbeat before the silence, the first and the last that were missed, and the messages of the job. */
export function involvedFacts(incident: HeartbeatIncident): HeartbeatFact[] {
  const { facts, decision, violation, complaint, witness } = incident
  const focus = focusOf(incident)
  const end = findRefutedSuspicion(incident, focus) ?? violation ?? decision
  const heartbeats = sentIn(heartbeatsOnLink(facts, `${focus.peer} ${focus.node}`, end.n))
  const lastHeard = heartbeats.findLastIndex(sent => hasArrived(facts, sent, end.n))
  return [
    heartbeats[lastHeard + 1],
    complaint?.complaint.code === 'ranTwice' ? findReturn(incident, focus, complaint) : heartbeats.at(-1),
    ...jobMessagesOf(facts, focus, harmOf(incident) ?? decision),
    heartbeats[lastHeard],
    focus.request,
    decision,
    ...witness,
  ].filter(fact => fact !== undefined)
}
