// The story of a round of `cap`: each node's share, the balance that it knows, or a post and the reply to it.

import type { StoryText } from '#text/missions/cap'
import { formatByKind } from '../../../i18n/message.ts'
import type { NodeId } from '../../../sim/model/types.ts'
import type { LaneState } from '../../../sim/model/view/sequence.ts'
import type { MissionStory, Safeguard, SequenceLabels, Statement } from '../../../sim/model/view/story.ts'
import { factsBefore, isAction, ownRequestOf, replyTo, sentIn } from '../../kit/incident-messages.ts'
import { BLANK_LANE, requestOfAction, safeguard } from '../../kit/play.ts'
import { findOrphan, ownQueriesOf, queriesOf, topicOf, updatesOf } from '../incident.ts'
import type { CapFact, CapIncident } from '../incident.ts'
import { balanceToReport, heldPostCount, shortfall, unconfirmedPeers } from '../protocol.ts'
import { balanceOf, ledgerOf, localShare } from '../state.ts'
import type { CapTypes, Message, Post, Request, Self } from '../state.ts'

/** Formats an amount with a typographic minus sign. */
const formatAmount = (amount: number): string => String(amount).replace('-', '−')

const THREAD_TONES = { neither: 'idle', post: 'active', reply: 'rival', both: 'strong' } as const

/** Returns the ledger of `owner` as the node of a fact had stored it by then. */
function ledgerAt({ facts }: CapIncident, fact: CapIncident['decision'], owner: NodeId) {
  const snapshot = factsBefore(facts, fact, 'stored').findLast(({ node }) => node === fact.node)
  return ledgerOf(snapshot?.disk.ledgers ?? {}, owner)
}

/** Says whether an answer to the decision's query confirms the ledgers that the node had when it asked. */
function verdictOf(incident: CapIncident, body: Message, from: NodeId): 'same' | 'changed' | null {
  const [query] = ownQueriesOf(incident)
  if (body.kind !== 'ledgers' || query?.body.kind !== 'request-ledgers' || body.attempt !== query.body.attempt)
    return null
  const before = ledgerAt(incident, query, from)
  const { deposited, paid } = ledgerOf(body.ledgers, from)
  return deposited === before.deposited && paid === before.paid ? 'same' : 'changed'
}

function createLabels(incident: CapIncident, t: StoryText): SequenceLabels<CapTypes> {
  const topic = topicOf(incident)
  const orphan = findOrphan(incident)
  const { complaint } = incident
  const overdrawn = complaint?.complaint.code === 'overdrawn' ? replyTo(incident.facts, complaint)?.reply : undefined
  // The balances that other nodes know change often, and explain nothing.
  const parties = [incident, ...updatesOf(incident)].map(({ node }) => node)
  const updatedLedgers = new Map(
    updatesOf(incident).map(update => [update.node, ledgerAt(incident, update, update.node)]),
  )
  function partOf(posts: readonly Post[]): keyof typeof THREAD_TONES {
    const [hasPost, hasReply] = [orphan?.parent, orphan?.id].map(id => posts.some(post => post.id === id))
    if (hasPost) return hasReply ? 'both' : 'post'
    return hasReply ? 'reply' : 'neither'
  }
  function state(self: Self): LaneState {
    const { ledgers, posts } = self.disk
    if (orphan !== undefined) return { label: t.thread[partOf(posts)], tone: THREAD_TONES[partOf(posts)] }
    if (topic !== 'share' && incident.node !== null && !parties.includes(self.id)) return BLANK_LANE
    if (topic === 'chat') return { label: heldPostCount(self) > 0 ? t.thread.reply : t.thread.complete, tone: 'idle' }
    const update = topic === 'balance' && self.id !== incident.node ? updatedLedgers.get(self.id) : undefined
    if (update !== undefined) {
      const { deposited, paid } = ledgerOf(ledgers, self.id)
      return deposited >= update.deposited && paid >= update.paid ? { label: t.hasUpdate, tone: 'active' } : BLANK_LANE
    }
    const amount = topic === 'share' ? localShare(self) : balanceOf(ledgers)
    const label = t.state({ topic, amount: formatAmount(amount) })
    return { label, tone: amount < 0 ? 'rival' : amount === 0 ? 'idle' : 'active' }
  }
  return {
    state,
    message(body, from = '') {
      if (body.kind === 'gossip' && topic === 'chat') return t.chatGossip({ part: partOf(body.posts) })
      return formatByKind(t.messages, { ...body, verdict: verdictOf(incident, body, from) })
    },
    request: operation =>
      formatByKind(t.requests, { ...operation, isReply: 'post' in operation && operation.post.id === orphan?.id }),
    reply(reply) {
      if (reply === overdrawn) return t.overdrawn({ debt: Number(complaint?.complaint.values['debt']) })
      if (reply.kind !== 'thread') return formatByKind(t.replies, reply)
      return reply.heldCount > 0 ? t.thread.hidden : t.thread[orphan ? partOf(reply.posts) : 'complete']
    },
  }
}

/** Returns what the sentences say about a node and the request that it serves. */
function valuesOf(self: Self, request: Request | undefined) {
  const unconfirmed = request === undefined ? [] : unconfirmedPeers(self, request)
  return {
    node: self.id,
    share: formatAmount(localShare(self)),
    balance: formatAmount(request === undefined ? balanceOf(self.disk.ledgers) : balanceToReport(self, request)),
    amount: request?.operation.kind === 'withdraw' ? request.operation.amount : 0,
    unconfirmed,
    count: unconfirmed.length,
  }
}

function describeKnowledge(self: Self, incident: CapIncident, { knowledge: t }: StoryText): string {
  const arrival = ownRequestOf(incident)
  const request = self.requests.find(({ n }) => n === arrival?.local)
  const values = valuesOf(self, request)
  if (arrival === undefined) return t.share(values)
  const kind = request?.operation.kind
  if (kind === 'read') return heldPostCount(self) > 0 ? t.orphan(values) : t.thread(values)
  return t[kind === 'withdraw' || kind === 'balance' ? kind : 'pending']({ ...values, client: arrival.client + 1 })
}

function describeContext(incident: CapIncident, t: StoryText): Statement<CapTypes>[] {
  const facts = updatesOf(incident)
  const [first, second] = facts
  if (first === undefined) return []
  if (first.reply.kind === 'posted')
    return second ? [{ text: t.posted({ first: first.node, second: second.node }), facts }] : []
  const updates = facts.flatMap(({ node, reply }) => ('amount' in reply ? t.update({ ...reply, node }) : []))
  return [{ text: t.updated({ updates }), facts }]
}

/** Names the wrong balance, or the payment that overdrew the account, whose reply follows the violation. */
function findHarm({ facts, violation, witness }: CapIncident) {
  if (violation?.invariant === 'fresh-or-marked')
    return { code: 'wrongBalance', values: violation.values, facts: witness.slice(-1) }
  if (violation?.invariant !== 'no-overdraft') return null
  const { node } = violation.values
  const payment = facts
    .slice(violation.n)
    .find(fact => fact.kind === 'replied' && fact.node === node && fact.reply.kind === 'paid')
  if (payment?.kind !== 'replied' || payment.reply.kind !== 'paid' || payment.atMs > violation.atMs) return null
  const values = { amount: payment.reply.amount, node: payment.node, client: payment.client + 1 }
  return { code: 'overdraft', values, facts: [payment] }
}

function describeAlternative(
  { decision }: CapIncident,
  fork: readonly CapFact[],
  firstChanged: number,
  { would: t }: StoryText,
): Statement<CapTypes> | null {
  const sequel = fork.slice(firstChanged)
  const answer = replyTo(sequel, decision)
  if (answer === undefined || decision.kind !== 'acted') return null
  const { reply } = answer
  const client = answer.client + 1
  if (reply.kind === 'thread') return reply.heldCount > 0 ? { text: t.hide({ client }), facts: [answer] } : null
  // Other clients keep changing the account, so the further attempts would fill the diagram.
  const retry = sequel.find(fact => isAction(fact, 'query-peers') && fact.request === answer.request)
  const answered = queriesOf(fork.slice(0, retry?.n ?? 0), answer)
  const again =
    retry &&
    sentIn(fork.slice(retry.n)).find(
      ({ node, body }) => node === answer.node && body.kind === 'request-ledgers' && body.request === answer.local,
    )
  if (again !== undefined && answered.length > 0) return { text: t.askAgain, facts: [...answered, again] }
  const queries = queriesOf(fork.slice(0, answer.n), answer)
  const facts = [...queries, answer]
  if (reply.kind === 'balance') return { text: t.balance({ ...reply, client }), facts }
  if (decision.action.kind !== 'pay' || (reply.kind === 'paid' && queries.length === 0)) return null
  return { text: t.withdraw({ client, kind: reply.kind }), facts }
}

function safeguardOf(self: Self, fact: CapFact, { safeguards: t }: StoryText): Safeguard | null {
  if (fact.kind !== 'acted') return null
  const request = requestOfAction(self, fact.action)
  if (request === undefined) return null
  const { kind } = fact.action
  const values = { ...valuesOf(self, request), kind }
  if (shortfall(self, request) > 0)
    return kind === 'pay' ? null : safeguard(t.escrow, values, kind === 'refuse' ? 2 : 0)
  if (kind === 'hold-back') return heldPostCount(self) > 0 ? safeguard(t.holdBack, values, 1) : null
  if (request.operation.kind !== 'balance' || kind === 'query-peers') return null
  return kind === 'reply-consistent' ? safeguard(t.confirmed, values, 0) : safeguard(t.unconfirmed, values, 2)
}

export const createStory = (t: StoryText): MissionStory<CapTypes> => ({
  labels: incident => createLabels(incident, t),
  describeKnowledge: (self, incident) => describeKnowledge(self, incident, t),
  describeContext: incident => describeContext(incident, t),
  findHarm,
  describeAlternative: (incident, fork, firstChanged) => describeAlternative(incident, fork, firstChanged, t),
  safeguardOf: (self, fact) => safeguardOf(self, fact, t),
})
