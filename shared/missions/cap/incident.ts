// Finds the updates that a node had missed in an incident, and the messages that should have brought them.

import type { Fact, FactOf } from '../../sim/model/facts.ts'
import type { IncidentContext, SubjectSource } from '../../sim/model/incident.ts'
import { replyTo, transmissionsOf } from '../kit/incident-messages.ts'
import { isOrphan, ledgerOf } from './protocol.ts'
import type { CapTypes, Post, ReplicaState } from './state.ts'

export type CapFact = Fact<CapTypes>
export type CapIncident = IncidentContext<CapTypes>
type Reply = FactOf<'replied', CapTypes>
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
export function subjectOf({ fact, operation, message }: SubjectSource<CapTypes>): 'account' | 'chat' | undefined {
  if (operation !== undefined) return operation.kind === 'read' || operation.kind === 'post' ? 'chat' : 'account'
  if (fact.kind === 'violated') return fact.invariant === 'no-overdraft' ? 'account' : undefined
  return message?.kind === 'request-loan' ? 'account' : undefined
}

/** Returns the fact at which a node served the incident's client, or else the decision. */
const momentOf = ({ node, decision, witness }: CapIncident): CapFact =>
  node === null ? (witness.at(-1) ?? decision) : decision

/** Returns whether an incident is about the nodes' shares, the balance of the whole account, or the chat. */
export function topicOf(incident: CapIncident): 'share' | 'balance' | 'chat' {
  if (incident.violation?.invariant === 'no-overdraft') return 'share'
  const moment = momentOf(incident)
  const kind = incident.facts
    .filter(fact => fact.kind === 'requested')
    .find(({ request }) => 'request' in moment && request === moment.request)?.operation.kind
  if (kind === 'read' || kind === 'post') return 'chat'
  return kind === 'withdraw' ? 'share' : 'balance'
}

/** Returns the states that a node had stored or received before a fact of its own. */
const statesBefore = (facts: readonly CapFact[], { node, n }: CapFact): ReplicaState[] =>
  facts.slice(0, n).flatMap((fact): ReplicaState[] => {
    if (fact.node !== node) return []
    if (fact.kind === 'stored') return [fact.disk]
    return fact.kind === 'delivered' && 'ledgers' in fact.body ? [fact.body] : []
  })

/** Returns the reply that the node showed or hid without having the post that it answers. */
export function findOrphan(incident: CapIncident): Post | undefined {
  const { facts } = incident
  const moment = momentOf(incident)
  const reply = replyTo(facts, moment)?.reply
  if (reply?.kind !== 'thread') return undefined
  const posts = reply.heldCount === 0 ? reply.posts : statesBefore(facts, moment).flatMap(state => state.posts)
  return posts.findLast(post => isOrphan(posts, post))
}

/**
 * Returns the updates that explain an incident, in order: a post and the reply to it, or the latest changes to the
 * account that had not reached the node. Only payments matter to an overdraft.
 */
export function updatesOf(incident: CapIncident): Update[] {
  const { facts } = incident
  const topic = topicOf(incident)
  if (topic === 'chat') {
    const orphan = findOrphan(incident)
    return facts
      .filter(fact => fact.kind === 'requested')
      .filter(({ operation }) => operation.kind === 'post' && [orphan?.parent, orphan?.id].includes(operation.post.id))
      .map(fact => replyTo(facts, fact))
      .filter(isUpdate)
  }
  const moment = momentOf(incident)
  const states = statesBefore(facts, moment)
  return facts
    .slice(0, moment.n)
    .filter(isUpdate)
    .filter(({ reply }) => reply.kind === 'paid' || (reply.kind === 'deposited' && topic === 'balance'))
    .filter(({ node, reply }) => !states.some(({ ledgers }) => ledgerOf(ledgers, node).version >= reply.entry))
    .slice(-UPDATES_MAX)
}

/** Narrows an incident to the node's last query, and to the gossip that carried the updates towards it. */
export function involvedFacts(incident: CapIncident, defaults: readonly CapFact[]): readonly CapFact[] {
  const { facts, violation } = incident
  if (violation?.severity === 'liveness') return defaults
  const moment = momentOf(incident)
  const past = facts.slice(0, moment.n)
  const updates = updatesOf(incident)
  const gossip = updates.flatMap(({ node, reply }) =>
    transmissionsOf<CapTypes>(
      past,
      [node, moment.node],
      body => body.kind === 'gossip' && ledgerOf(body.ledgers, node).version >= reply.entry,
    ),
  )
  const sent = defaults.filter(fact => fact.kind === 'sent')
  const local = replyTo(facts, moment)?.local
  const queries = sent.filter(({ body }) =>
    local === undefined ? body.kind.endsWith('loan') : 'request' in body && body.request === local,
  )
  const attempt = Math.max(...queries.map(({ body }) => ('attempt' in body ? body.attempt : 0)))
  const messages = [...gossip, ...queries.filter(({ body }) => !('attempt' in body) || body.attempt === attempt)]
  // Whether a node can borrow depends on the peers that it still hears from.
  const news = topicOf(incident) === 'share' ? sent.filter(({ body }) => body.kind === 'gossip') : []
  return [moment, ...messages, ...updates, ...news]
}
