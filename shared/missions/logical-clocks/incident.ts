// Finds the two operations that an incident is about, and the messages that carried them.

import type { Fact, FactOf } from '../../sim/model/facts.ts'
import type { NodeId } from '../../sim/model/types.ts'
import type { IncidentContext } from '../../sim/model/incident.ts'
import { replyTo, sentIn, transmissionsOf } from '../kit/incident-messages.ts'
import { dependsOn } from './protocol.ts'
import type { Entry, LogicalClocksTypes } from './state.ts'
import { eventOf } from './tracking.ts'

export type ClockFact = Fact<LogicalClocksTypes>
export type ClockIncident = IncidentContext<LogicalClocksTypes>
type Move = FactOf<'acted', LogicalClocksTypes>

interface Subject {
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

/** Returns the operation that a node delivered last before `id`, of those on which `id` depends. */
function lastDependencyOf({ facts, node, decision }: ClockIncident, id: string): string | undefined {
  const past = facts.slice(0, decision.n).filter(fact => fact.node === node)
  const received = new Map<string, Entry>()
  for (const fact of past)
    if (fact.kind === 'delivered' && fact.body.kind === 'operation') received.set(fact.body.entry.id, fact.body.entry)
  const entry = received.get(id)
  return entry && past.map(operationIdOf).findLast(other => dependsOn(entry, received.get(other ?? '')))
}

/** Returns what an incident is about. It has no ids if it concerns no operation in particular. */
export function subjectOf(incident: ClockIncident): Subject {
  const { facts, decision, violation, witness } = incident
  const named = (...names: string[]): string[] =>
    names.map(name => violation?.values[name]).filter(id => typeof id === 'string')
  if (violation?.invariant === 'right-answer') return { topic: 'order', ids: named('first', 'second') }
  if (violation?.invariant === 'clock-condition' || violation?.invariant === 'vector-exactness')
    return {
      topic: violation.invariant === 'clock-condition' ? 'clock' : 'vector',
      ids: [...new Set(witness.flatMap(fact => operationIdOf(fact) ?? []))],
    }
  if (violation !== null) return { topic: 'delivery', ids: named('lacks', 'operation') }
  const reply = replyTo(facts, decision)?.reply
  if (reply?.kind === 'relation') return { topic: 'order', ids: [reply.first, reply.second] }
  const id = operationIdOf(decision)
  if (id === undefined) return { topic: 'vector', ids: [] }
  return { topic: 'delivery', ids: [lastDependencyOf(incident, id) ?? [], id].flat() }
}

/** Returns the first of some facts that sends the operation which `creation` created. */
export const sendingOfOperation = (facts: readonly ClockFact[], creation: Move) =>
  sentIn(facts).find(({ body }) => body.kind === 'operation' && body.entry.id === operationIdOf(creation))

/** Narrows an incident to its operations, on their way to each other's origin and to the nodes concerned. */
export function involvedFacts(incident: ClockIncident, defaults: readonly ClockFact[]): readonly ClockFact[] {
  const { facts, node, decision, violation, witness } = incident
  const { topic, ids } = subjectOf(incident)
  if (ids.length === 0) return defaults
  if (topic === 'clock' || topic === 'vector') return [decision, ...witness]
  const past = facts.slice(0, (violation ?? decision).n)
  const creations = ids.flatMap(id => findEvent(past, id) ?? [])
  const receivers = new Set([node, String(violation?.values['node'] ?? node), ...creations.map(fact => fact.node)])
  const precedes = (first: Move, second: Move): boolean =>
    findEvent(past.slice(0, second.n), operationIdOf(first) ?? '', second.node) !== undefined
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
