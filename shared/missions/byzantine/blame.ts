// Finds the wrong moves that can lead to a violation, and the orders and relays that explain a decision.

import type { Fact, FactOf } from '../../sim/model/facts.ts'
import type { NodeId } from '../../sim/model/types.ts'
import type { Incident } from '../../sim/model/view/story.ts'
import { historyOf, sentIn } from '../kit/incident-messages.ts'
import type { ByzantineFactTypes } from './state.ts'

export type BattleFact = Fact<ByzantineFactTypes>
export type BattleIncident = Incident<ByzantineFactTypes>

/** Rules out the wrong moves of other battles, and decisions that the violation is not about. */
export function couldCause(
  { node, action, request }: FactOf<'acted', ByzantineFactTypes>,
  { invariant, values, because }: FactOf<'violated'>,
  facts: readonly Fact[],
): boolean {
  const replies = because.map(n => facts[n]).filter(fact => fact?.kind === 'replied')
  if (action.kind === 'decide') return replies.some(reply => reply.request === request)
  if (action.kind === 'set-threshold') return replies.some(reply => reply.node === node)
  return action.kind === 'relay' && action.battle === values['battle'] && invariant !== 'termination'
}

/** Returns the battle of an incident: its number, its traitors and its facts so far. */
export function findBattle(incident: BattleIncident) {
  const history = historyOf(incident)
  const start = history.findLast(fact => fact.kind === 'secret-roles')
  return { battle: start?.period ?? 1, traitors: Object.keys(start?.roles ?? {}), facts: history.slice(start?.n) }
}

/** Returns the generals whose decisions an incident is about. */
export function decidersOf({ decision, witness }: BattleIncident): NodeId[] {
  const isRelay = decision.kind === 'acted' && decision.action.kind === 'relay'
  return (isRelay ? witness : [decision, ...witness]).flatMap(({ node }) => node ?? [])
}

/** Returns the orders of an incident's battle, and the relays to the generals whose decisions it is about. */
export function messagesOf(incident: BattleIncident) {
  const deciders = decidersOf(incident)
  return sentIn(findBattle(incident).facts).filter(({ to, body }) => body.kind === 'order' || deciders.includes(to))
}

/** Narrows an incident to the decision, the witness and `messagesOf`. */
export function involvedFacts(incident: BattleIncident): BattleFact[] {
  return [incident.decision, ...incident.witness, ...messagesOf(incident)]
}
