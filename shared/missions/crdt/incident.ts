// Finds the tag that an incident is about, the updates that added and removed it, and the states that carried them.

import type { Fact, FactOf } from '../../sim/model/facts.ts'
import type { NodeId } from '../../sim/model/types.ts'
import type { IncidentContext, SubjectQuery } from '../../sim/model/incident.ts'
import { indexFacts } from '../kit/fact-index.ts'
import { factsBefore, ownRequestOf, transmissionsOf } from '../kit/incident-messages.ts'
import type { FactSpan } from '../kit/incident-messages.ts'
import { covers, includesTag, isSameTag, tagName } from './or-set.ts'
import type { ItemState } from './or-set.ts'
import { GROCERIES } from './state.ts'
import type { CrdtFactTypes, CrdtTypes, Message, OwnAdd, Question } from './state.ts'

export type CrdtFact = Fact<CrdtTypes>
export type CrdtIncident = IncidentContext<CrdtTypes>
type Reply = FactOf<'replied', CrdtTypes>

const arrivalsOfItem = indexFacts<CrdtFact>(fact =>
  fact.kind === 'delivered' ? `${fact.node} ${fact.body.item}` : null,
)
const repliesOfKind = indexFacts<CrdtFact>(fact => (fact.kind === 'replied' ? fact.reply.kind : null))

const isMove = (fact: CrdtFact): fact is FactOf<'acted', CrdtFactTypes> => fact.kind === 'acted'

const questionOf = (fact: CrdtFact): Question | undefined =>
  isMove(fact) && fact.action.kind === 'decide' ? fact.action : undefined

/** Returns the item that a fact concerns. Each item has its own tags and version vector. */
export function subjectOf({ fact, mistake, operation, message }: SubjectQuery<CrdtTypes>): string | undefined {
  if (fact.kind === 'violated') return String(fact.values['item'] ?? 'booking')
  // An overdue merge may follow any gossip, also of another item.
  return (questionOf(fact) ?? operation ?? (mistake === null ? message : undefined))?.item
}

/** Returns the add that the decision was about, or else the violation. The facts name none for an overdue merge. */
export function addOf(incident: CrdtIncident): OwnAdd | undefined {
  const { facts, decision, subject, violation, witness } = incident
  if (isMove(decision) && 'tag' in decision.action) return decision.action
  const operation = ownRequestOf(incident)?.operation
  if (operation?.kind === 'read-own') return operation
  const sale = [...witness, ...repliesOfKind(facts, 'booked', decision.n)]
    .filter(fact => fact.kind === 'replied')
    .find(({ reply }) => reply.kind === 'booked')
  if (sale?.reply.kind === 'booked') return { item: 'booking', tag: sale.reply.tag }
  const name = violation?.values['tag']
  const item = GROCERIES.find(other => other === subject)
  return item && typeof name === 'string'
    ? { item, tag: { origin: name.slice(0, 1), count: Number(name.slice(1)) } }
    : undefined
}

/** Returns whether a client found the removed tag at the node that had wrongly kept it. */
export function causedComplaint(
  { node, decision }: CrdtIncident,
  { complaint: { code, values } }: FactOf<'complained'>,
): boolean {
  const question = questionOf(decision)
  if (code !== 'removeLost' || question?.isSeen !== true) return false
  return values['node'] === node && values['item'] === question.item && values['tag'] === tagName(question.tag)
}

/** Returns the gossip that would have brought an add to the node that answered without it, unless any other did. */
export function missedMessages(incident: CrdtIncident): CrdtFact[] {
  const add = addOf(incident)
  const to = incident.witness.at(-1)?.node ?? null
  if (add === undefined) return []
  const { facts, decision } = incident
  const carries = ({ item, state }: Message): boolean => item === add.item && covers(state.seen, add.tag)
  const arrivals = arrivalsOfItem(facts, `${to} ${add.item}`, decision.n)
  if (arrivals.some(fact => fact.kind === 'delivered' && carries(fact.body))) return []
  return transmissionsOf<CrdtTypes>(facts, [add.tag.origin, to], carries, { end: decision.n })
}

/**
 * Returns the updates that settle whether the tag should survive: the first remove that had seen it, or else its add
 * and any remove without it at the node that lacked it. Updates from before the round have no facts.
 */
export function updatesOf({ facts, node, decision }: CrdtIncident, { item, tag }: OwnAdd): Reply[] {
  const replies = factsBefore(facts, decision, 'replied').filter(
    ({ reply }) => !('item' in reply) || reply.item === item,
  )
  const question = questionOf(decision)
  const removal = replies.find(({ reply }) => reply.kind === 'removed' && covers(reply.seen, tag))
  if (removal !== undefined && (question?.isSeen ?? node === null)) return [removal]
  const add = replies.find(({ reply }) => 'tag' in reply && isSameTag(reply.tag, tag))
  if (add === undefined) return []
  const lacking = question?.holder === 'own' ? question.from : node
  const concurrent = replies.findLast(fact => fact.n > add.n && fact.node === lacking && fact.reply.kind === 'removed')
  return question === undefined || concurrent === undefined ? [add] : [add, concurrent]
}

/** Narrows an incident to the merged state, the updates on their way to both sides, and the harm's spread. */
export function involvedFacts(incident: CrdtIncident): readonly CrdtFact[] {
  const { facts, decision, violation, witness } = incident
  const add = addOf(incident)
  if (add === undefined) return [decision]
  const { item, tag } = add
  const harmed = witness.at(-1)?.node ?? null
  const node = incident.node ?? harmed
  const past = { end: decision.n }
  const question = questionOf(decision)
  const isDeleted = ({ seen, tags }: ItemState): boolean => covers(seen, tag) && !includesTag(tags, tag)
  const isHeld = ({ tags }: ItemState): boolean => includesTag(tags, tag)
  const statesOn = (span: FactSpan, from: NodeId | null, to: NodeId | null, matches: typeof isHeld) =>
    transmissionsOf<CrdtTypes>(facts, [from, to], body => body.item === item && matches(body.state), span)
  const raisesQuestion = (state: ItemState): boolean =>
    question?.holder === 'other' ? isHeld(state) : !isHeld(state) && isDeleted(state) === question?.isSeen
  const arrivals = arrivalsOfItem(facts, `${node} ${item}`, decision.n).filter(fact => fact.kind === 'delivered')
  const merged =
    question === undefined
      ? arrivals.find(({ body }) => covers(body.state.seen, tag))
      : arrivals.findLast(({ from, body }) => from === question.from && raisesQuestion(body.state))
  const updates = updatesOf(incident, add)
  const newsOf = (update: Reply, to: NodeId | null, span = past) =>
    statesOn(span, update.node, to, update.reply.kind === 'removed' ? isDeleted : isHeld)
  const news = updates.slice(0, 1).flatMap(update => [question?.from ?? null, node].flatMap(to => newsOf(update, to)))
  const sequel = { start: decision.n, end: (violation ?? decision).n }
  const spread = statesOn(sequel, node, harmed, question?.isSeen ? isHeld : isDeleted)
  // Divergence compares two replicas, so the update must be seen to reach both.
  const compared = witness
    .filter(fact => fact.kind === 'stored' && fact.node !== node)
    .flatMap(fact => updates.slice(0, 1).flatMap(update => newsOf(update, fact.node, { end: fact.n })))
  return [decision, ...witness, ...news, ...compared, ...(merged ? [merged] : []), ...updates, ...spread]
}
