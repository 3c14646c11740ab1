// Finds the wrong moves that can lead to a violation, and the orders and relays that explain a decision.

import type { Fact, FactOf } from '../../sim/model/facts.ts'
import type { NodeId } from '../../sim/model/types.ts'
import type { IncidentContext } from '../../sim/model/incident.ts'
import { historyOf, sentIn } from '../kit/incident-messages.ts'
import type { ByzantineFactTypes } from './state.ts'

export type BattleFact = Fact<ByzantineFactTypes>
export type BattleIncident = IncidentContext<ByzantineFactTypes>

type Move = FactOf<'acted', ByzantineFactTypes>

function lastBattleIn(history: readonly BattleFact[]) {
  const start = history.findLast(fact => fact.kind === 'secret-roles')
  return { battle: start?.period ?? 1, traitors: Object.keys(start?.roles ?? {}), facts: history.slice(start?.n) }
}

/** Returns the relays in which loyal lieutenants misreported the commander's order. */
export function falseRelaysIn({ facts, traitors }: ReturnType<typeof lastBattleIn>) {
  const sent = sentIn(facts)
  return facts.flatMap(fact => {
    if (fact.kind !== 'acted' || fact.action.kind !== 'relay' || traitors.includes(fact.node)) return []
    const { held, order } = fact.action
    const given = sent.find(({ to, body }) => to === fact.node && body.kind === 'order')?.body.order
    const correct = held === 'missing' ? 'retreat' : (given ?? 'retreat')
    return order === correct ? [] : sent.filter(({ node }) => node === fact.node)
  })
}

/** Returns whether a general had counted a false relay, and the votes to come could not change its decision. */
function wasMisled({ n, node, action }: Move, facts: readonly BattleFact[]): boolean {
  if (action.kind !== 'decide' || action.basis !== 'majority') return false
  const battle = lastBattleIn(facts.slice(0, n))
  const votes = sentIn(battle.facts).filter(({ to }) => to === node)
  const falseRelays = falseRelaysIn(battle).filter(({ body }) => body.order === action.order)
  // A lieutenant's own vote is what it relayed.
  const own = falseRelays.find(relay => relay.node === node)
  const alike = votes
    .map(vote => (vote.body.kind === 'order' ? (own ?? vote) : vote))
    .filter(({ body }) => body.order === action.order)
  const silent = battle.traitors.filter(traitor => !votes.some(vote => vote.node === traitor))
  const isSettled =
    action.order === 'attack'
      ? alike.length >= action.needed
      : action.total - alike.length - silent.length < action.needed
  const arrived = new Set(battle.facts.flatMap(fact => (fact.kind === 'delivered' ? fact.message : [])))
  return isSettled && falseRelays.some(relay => relay === own || (relay.to === node && arrived.has(relay.message)))
}

/** Rules out the wrong moves of other battles, decisions that the violation is not about, and misled decisions. */
export function couldCause(
  move: Move,
  { invariant, values, because }: FactOf<'violated'>,
  facts: readonly BattleFact[],
): boolean {
  const { node, action, request } = move
  const replies = because.map(n => facts[n]).filter(fact => fact?.kind === 'replied')
  if (action.kind === 'decide') return replies.some(reply => reply.request === request) && !wasMisled(move, facts)
  if (action.kind === 'set-threshold') return replies.some(reply => reply.node === node)
  if (action.kind !== 'relay' || invariant === 'termination') return false
  return action.battle === values['battle'] && action.order !== values['order']
}

/** Returns the battle of an incident: its number, its traitors and its facts so far. */
export const findBattle = (incident: BattleIncident) => lastBattleIn(historyOf(incident))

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
