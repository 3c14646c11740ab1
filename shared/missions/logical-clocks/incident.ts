// Finds the two operations that an incident is about, and the messages that carried them.

import type { Fact, FactOf } from '../../sim/model/facts.ts'
import { INBOX_MAX } from '../../sim/model/limits.ts'
import type { NodeId } from '../../sim/model/types.ts'
import type { IncidentContext, SubjectQuery } from '../../sim/model/incident.ts'
import {
  arrivalOfRequest,
  historyEndOf,
  isAction,
  replyTo,
  sendingOf,
  sentIn,
  transmissionsOf,
} from '../kit/incident-messages.ts'
import type { Entry, LogicalClocksTypes } from './state.ts'
import { eventOf } from './tracking.ts'
import { directCauses, missingCause } from './workload.ts'

export type ClockFact = Fact<LogicalClocksTypes>
export type ClockIncident = IncidentContext<LogicalClocksTypes>
type Move = FactOf<'acted', LogicalClocksTypes>

interface Focus {
  /** The order of two operations, their delivery, or one of the two clocks of an event. */
  topic: 'order' | 'delivery' | 'clock' | 'vector'
  /** For a delivery, the dependency comes first. */
  ids: readonly string[]
}

/** Returns the id of the operation that a fact creates or delivers. */
export function operationIdOf(fact: ClockFact): string | undefined {
  const event = fact.kind === 'acted' ? eventOf(fact) : null
  return event?.applies ?? event?.name
}

/** Returns the event at which a node delivered or created an operation. Without a node, it returns the creation. */
export const findEvent = (facts: readonly ClockFact[], id: string, node?: NodeId | null): Move | undefined =>
  facts.find((fact): fact is Move => (node === undefined || fact.node === node) && operationIdOf(fact) === id)

/**
 * Returns what had become of an undelivered operation that reached the node before its decision. Returns null
 * if it had not arrived, or if a crash had erased it.
 */
export function fateInInbox({ facts, node, decision }: ClockIncident, id: string): 'waiting' | 'dropped' | null {
  let laterCount = 0
  for (let n = facts.findLastIndex(({ atMs }) => atMs <= decision.atMs); n >= 0; n--) {
    const fact = facts[n]
    if (fact === undefined || (decision.kind === 'acted' && n >= decision.n)) continue
    if (isAction(fact, 'create-operation') && operationIdOf(fact) === id) break
    if (fact.node !== node) continue
    if (fact.kind === 'crashed') break
    if (fact.kind !== 'delivered') continue
    if (fact.body.kind === 'operation' && fact.body.entry.id === id)
      return laterCount < INBOX_MAX ? 'waiting' : 'dropped'
    laterCount++
  }
  return null
}

const delivery = (id: unknown, node: unknown): string => `${String(id)}@${String(node)}`

/**
 * Returns the question or the delivery that a fact concerns. Each is right or wrong by what its node has, whatever
 * happened to the others. A wrong timestamp spreads, so it concerns the whole cluster.
 */
export function subjectOf({ fact, mistake, operation }: SubjectQuery<LogicalClocksTypes>): string | undefined {
  if (operation?.kind === 'compare' && 'request' in fact) return fact.request ?? undefined
  if (mistake?.code === 'earlyDelivery') return delivery(mistake.values['id'], fact.node)
  if (fact.kind === 'complained') return delivery(fact.complaint.values['id'], fact.complaint.values['node'])
  if (fact.kind !== 'violated' || fact.invariant !== 'causal-delivery') return undefined
  return delivery(fact.values['operation'], fact.values['node'])
}

/** Returns whether a client complains of this very answer or delivery. A repeated violation is reported only once. */
export const causedComplaint = ({ subject }: ClockIncident, { request, complaint }: FactOf<'complained'>): boolean =>
  subject === request || subject === delivery(complaint.values['id'], complaint.values['node'])

/** Returns a dependency of an operation that the node lacked at its decision or, failing that, delivered last. */
function dependencyOf({ facts, node, decision }: ClockIncident, entry: Entry): string | undefined {
  const applied = facts.filter(fact => fact.node === node && fact.atMs <= decision.atMs).map(operationIdOf)
  const causes = directCauses(entry)
  return missingCause(entry, id => applied.includes(id)) ?? applied.findLast(id => causes.includes(id ?? ''))
}

/** Returns what an incident is about. It has no ids if it concerns no operation in particular. */
export function focusOf(incident: ClockIncident): Focus {
  const { facts, decision, mistake, violation, complaint, witness } = incident
  const named = (...names: string[]): string[] =>
    names
      .map(name => complaint?.complaint.values[name] ?? (violation ?? mistake)?.values[name])
      .filter(id => typeof id === 'string')
  if (violation?.invariant === 'right-answer' || mistake?.values['first'] !== undefined)
    return { topic: 'order', ids: named('first', 'second') }
  if (violation?.invariant === 'clock-condition' || violation?.invariant === 'vector-exactness')
    return {
      topic: violation.invariant === 'clock-condition' ? 'clock' : 'vector',
      ids: [...new Set(witness.flatMap(fact => operationIdOf(fact) ?? []))],
    }
  // Of several missing causes, the story is about the one that the client noticed.
  if (complaint !== null) return { topic: 'delivery', ids: named('cause', 'id') }
  if (violation !== null) return { topic: 'delivery', ids: named('lacks', 'operation') }
  if (mistake?.code === 'wrongClock' || mistake?.code === 'wrongVector')
    return { topic: mistake.code === 'wrongClock' ? 'clock' : 'vector', ids: named('id') }
  const question = arrivalOfRequest(facts, decision)?.operation
  if (question?.kind === 'compare') {
    const reply = mistake === null ? replyTo(facts, decision)?.reply : undefined
    return { topic: 'order', ids: reply?.kind === 'relation' ? [reply.first, reply.second] : (question.pair ?? []) }
  }
  const body = sendingOf(facts, decision)?.body
  if (body?.kind !== 'operation') return { topic: 'vector', ids: [] }
  return { topic: 'delivery', ids: [dependencyOf(incident, body.entry) ?? [], body.entry.id].flat() }
}

/** Returns the events and messages of some operations up to an incident. It reads only back to their creation. */
export function historyOfOperations(incident: ClockIncident, ids: readonly string[]): ClockFact[] {
  const { facts } = incident
  const history: ClockFact[] = []
  let createdCount = 0
  for (let n = historyEndOf(incident) - 1; createdCount < ids.length; n--) {
    const fact = facts[n]
    if (fact === undefined) break
    const body = fact.kind === 'sent' || fact.kind === 'delivered' ? fact.body : undefined
    if (!ids.includes((body?.kind === 'operation' ? body.entry.id : operationIdOf(fact)) ?? '')) continue
    history.push(fact)
    if (isAction(fact, 'create-operation')) createdCount++
  }
  return history.toReversed()
}

/** Returns the first of some facts that sends the operation which `creation` created. */
export const sendingOfOperation = (facts: readonly ClockFact[], creation: Move) =>
  sentIn(facts).find(({ body }) => body.kind === 'operation' && body.entry.id === operationIdOf(creation))

/** Narrows an incident to its operations, on their way to each other's origin and to the nodes concerned. */
export function involvedFacts(incident: ClockIncident): readonly ClockFact[] {
  const { node, decision, violation, witness } = incident
  const { topic, ids } = focusOf(incident)
  if (ids.length === 0 || topic === 'clock' || topic === 'vector') return [decision, ...witness]
  const past = historyOfOperations(incident, ids)
  const creations = ids.flatMap(id => findEvent(past, id) ?? [])
  const receivers = new Set([node, String(violation?.values['node'] ?? node), ...creations.map(fact => fact.node)])
  const precedes = (first: Move, second: Move): boolean =>
    (findEvent(past, operationIdOf(first) ?? '', second.node)?.n ?? Infinity) < second.n
  const messages = [...receivers].flatMap(to =>
    creations
      // If the receiver's own operation happened before this one, it does not matter when this one reached it.
      .filter(creation => to === node || !creations.some(own => own.node === to && precedes(own, creation)))
      .flatMap(creation =>
        transmissionsOf<LogicalClocksTypes>(
          past,
          [creation.node, to],
          body => body.kind === 'operation' && body.entry.id === operationIdOf(creation),
        ),
      ),
  )
  // The requests that created the operations are left out: a client's own sequence is no part of the causal order.
  const sendings = creations.flatMap(creation => sendingOfOperation([...messages, ...past], creation) ?? [])
  return [decision, ...messages, ...sendings, ...witness.filter(({ n }) => !creations.some(other => other.n === n))]
}

/** Returns the drawn messages that should have brought an early delivery's dependency to its node. */
export function missedDependency(incident: ClockIncident): ClockFact[] {
  const [dependency] = focusOf(incident).ids
  return sentIn(involvedFacts(incident)).filter(
    ({ to, body }) => to === incident.node && body.kind === 'operation' && body.entry.id === dependency,
  )
}
