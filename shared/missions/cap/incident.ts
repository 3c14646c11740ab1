// Finds the updates that a node had missed in an incident, and the messages that should have brought them.

import type { Fact, FactOf } from '../../sim/model/facts.ts'
import type { IncidentContext, SubjectQuery } from '../../sim/model/incident.ts'
import type { FactNo } from '../../sim/model/types.ts'
import { factsOfKind, indexFacts } from '../kit/fact-index.ts'
import {
  lastPerLink,
  ownRequestOf,
  pastOfDecision,
  replyTo,
  sentIn,
  transmissionsOf,
} from '../kit/incident-messages.ts'
import { isOrphan } from './protocol.ts'
import { ledgerOf, shareOf } from './state.ts'
import type { CapTypes, Post, ReplicaState } from './state.ts'

export type CapFact = Fact<CapTypes>
export type CapIncident = IncidentContext<CapTypes>
type Reply = FactOf<'replied', CapTypes>
type Sent = FactOf<'sent', CapTypes>
type Update = Reply & { reply: { entry: number } }

/** How many of the missed payments and deposits a story shows. */
const UPDATES_MAX = 2

const isUpdate = (fact: CapFact | undefined): fact is Update => fact?.kind === 'replied' && 'entry' in fact.reply

/** Returns whether a wrong move can lead to a violation. A wrong answer to a read harms only that read. */
export function couldCause(
  { action, request }: FactOf<'acted', CapTypes>,
  { invariant, key }: FactOf<'violated'>,
): boolean {
  if (invariant === 'fresh-or-marked' || invariant === 'reply-after-parent') return request === key
  return action.kind !== 'reply-consistent' && action.kind !== 'show-all'
}

/** The account and the chat are independent. Gossip carries both. */
export function subjectOf({ fact, operation, message }: SubjectQuery<CapTypes>): 'account' | 'chat' | undefined {
  if (operation !== undefined) return operation.kind === 'read' || operation.kind === 'post' ? 'chat' : 'account'
  if (fact.kind === 'violated') return fact.invariant === 'no-overdraft' ? 'account' : undefined
  return message?.kind === 'request-loan' ? 'account' : undefined
}

/** Returns whether a client complained of this very balance, or of a share that this payment left below zero. */
export function causedComplaint(
  { facts, node, decision, request, mistake }: CapIncident,
  fact: FactOf<'complained'>,
): boolean {
  const { code, values } = fact.complaint
  if (code === 'depositMissed') return mistake?.code === 'unconfirmedBalance' && request === fact.request
  if (code !== 'overdrawn' || mistake?.code !== 'overspending' || values['node'] !== node) return false
  return facts
    .slice(replyTo(facts, decision)?.n ?? decision.n, fact.n)
    .every(other => other.kind !== 'stored' || other.node !== node || shareOf(other.disk.ledgers, other.node) < 0)
}

/** Returns whether an incident is about the nodes' shares, the balance of the whole account, or the chat. */
export function topicOf(incident: CapIncident): 'share' | 'balance' | 'chat' {
  if (incident.subject === 'chat') return 'chat'
  return ownRequestOf(incident)?.operation.kind === 'balance' || incident.violation?.invariant === 'same-lists'
    ? 'balance'
    : 'share'
}

const sentForRequest = indexFacts<CapFact>(fact =>
  fact.kind === 'sent' && 'request' in fact.body
    ? `${'ledgers' in fact.body ? fact.to : fact.node} ${fact.body.request}`
    : null,
)
const gossipTo = indexFacts<CapFact>(fact => (fact.kind === 'sent' && fact.body.kind === 'gossip' ? fact.to : null))
const statesAtNode = indexFacts<CapFact>(({ kind, node }) => (kind === 'stored' || kind === 'delivered' ? node : null))

/** Returns the states that a node had stored or received before a fact of its own. */
const statesBefore = (facts: readonly CapFact[], { node, n }: CapFact): ReplicaState[] =>
  statesAtNode(facts, node, n).flatMap((fact): ReplicaState[] => {
    if (fact.kind === 'stored') return [fact.disk]
    return fact.kind === 'delivered' && 'ledgers' in fact.body ? [fact.body] : []
  })

/** Returns the reply that the node showed or hid without having the post that it answers. */
export function findOrphan({ facts, decision, mistake }: CapIncident): Post | undefined {
  const reply = replyTo(facts, decision)?.reply
  if (reply?.kind !== 'thread' || mistake?.severity === 'wasteful') return undefined
  const posts = reply.heldCount === 0 ? reply.posts : statesBefore(facts, decision).flatMap(state => state.posts)
  return posts.findLast(post => isOrphan(posts, post))
}

/** Returns a post and the reply to it, or else the changes to the account that a balance lacked, in order. */
export function updatesOf(incident: CapIncident): Update[] {
  const { facts, decision, mistake, complaint } = incident
  const orphan = findOrphan(incident)
  if (orphan !== undefined)
    return factsOfKind(facts, 'requested')
      .filter(fact => fact.kind === 'requested')
      .filter(({ operation }) => operation.kind === 'post' && [orphan.parent, orphan.id].includes(operation.post.id))
      .map(fact => replyTo(facts, fact))
      .filter(isUpdate)
  const request = ownRequestOf(incident)
  if (request?.operation.kind !== 'balance' || mistake?.severity === 'wasteful') return []
  const changes = factsOfKind(facts, 'replied', decision.n)
    .filter(isUpdate)
    .filter(({ reply }) => reply.kind !== 'posted')
  const deposit = changes.findLast(({ client }) => client === complaint?.client)
  // A lane shows simultaneous changes as one.
  if (deposit !== undefined) return changes.filter(({ node, atMs }) => node === deposit.node && atMs === deposit.atMs)
  const states = statesBefore(facts, decision)
  const missed = changes.filter(
    ({ node, reply }) => states.findLast(({ ledgers }) => ledgerOf(ledgers, node).version >= reply.entry) === undefined,
  )
  // A linearizable read may miss a concurrent change, but none that was complete when it began.
  const complete = missed.filter(({ n }) => n < request.n)
  return complete.length > 0 ? complete.slice(-UPDATES_MAX) : missed.slice(0, UPDATES_MAX)
}

/** Returns the requests for loans that a node sent for a client, or its last query for ledgers, with the answers. */
export function queriesOf(
  facts: readonly CapFact[],
  { node, local }: Pick<Reply, 'node' | 'local'>,
  end?: FactNo,
): Sent[] {
  const queries = sentIn(sentForRequest(facts, `${node} ${local}`, end))
  const attempt = Math.max(...queries.map(({ body }) => ('attempt' in body ? body.attempt : 0)))
  return queries.filter(({ body }) => !('attempt' in body) || body.attempt === attempt)
}

/** Returns the queries for the decision's request that preceded it. */
export function ownQueriesOf(incident: CapIncident): Sent[] {
  const request = ownRequestOf(incident)
  return request === undefined ? [] : queriesOf(incident.facts, request, pastOfDecision(incident).length)
}

const carries = (body: Sent['body'], { node, reply }: Update): boolean =>
  'ledgers' in body && ledgerOf(body.ledgers, node).version >= reply.entry

const gossipOf = ({ facts, node, decision }: CapIncident, update: Update): Sent[] =>
  transmissionsOf<CapTypes>(facts, [update.node, node], body => body.kind === 'gossip' && carries(body, update), {
    end: decision.n,
  })

/**
 * Returns the messages that would have brought, or asked for, the first update that the node lacked. Another peer's
 * answer may carry it too, but that is drawn as a confirmation of the peer's own ledger.
 */
export function missedMessages(incident: CapIncident): Sent[] {
  const [update] = updatesOf(incident)
  if (update === undefined) return []
  const queries = ownQueriesOf(incident).filter(
    ({ n, node, to, body }) => (node === update.node && carries(body, update)) || (to === update.node && n > update.n),
  )
  return [...queries, ...gossipOf(incident, update)]
}

/** Narrows an incident to the node's last query, and to the gossip that carried the updates towards it. */
export function involvedFacts(incident: CapIncident, defaults: readonly CapFact[]): readonly CapFact[] {
  const { facts, node, decision, request, mistake, violation } = incident
  if (violation?.severity === 'liveness') return defaults
  const updates = updatesOf(incident)
  const loans = sentIn(defaults).filter(({ body, n }) => body.kind.endsWith('loan') && n > decision.n)
  // Whether a node can borrow depends on the peers that it still hears from.
  const isAboutLenders = topicOf(incident) === 'share' && request !== null && mistake?.severity !== 'unsafe'
  const news = isAboutLenders ? sentIn(gossipTo(facts, node, decision.n)) : []
  return [
    decision,
    ...ownQueriesOf(incident),
    ...updates.flatMap(update => [update, ...gossipOf(incident, update)]),
    ...loans,
    ...lastPerLink(news),
  ]
}
