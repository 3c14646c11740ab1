// The story of a round of `cap`: each node's share, the balance that it knows, or a post and the reply to it.

import type { StoryText } from '#text/missions/cap'
import { formatByKind } from '../../../i18n/message.ts'
import type { LaneState } from '../../../sim/model/view/sequence.ts'
import type { MissionStory, Safeguard, SequenceLabels, Statement } from '../../../sim/model/view/story.ts'
import { replyTo } from '../../kit/incident-messages.ts'
import { findOrphan, topicOf, updatesOf } from '../incident.ts'
import type { CapFact, CapIncident } from '../incident.ts'
import {
  balanceOf,
  balanceToReport,
  heldPostCount,
  localShare,
  shareOf,
  shortfall,
  unconfirmedPeers,
} from '../protocol.ts'
import type { CapTypes, Post, Request, Self } from '../state.ts'

/** Formats an amount with a typographic minus sign. */
const formatAmount = (amount: number): string => String(amount).replace('-', '−')

/** How many messages of a request's queries a what-if shows. */
const QUERY_MESSAGES_MAX = 20

const THREAD_TONES = { neither: 'idle', post: 'active', reply: 'rival', both: 'strong' } as const

function createLabels(incident: CapIncident, t: StoryText): SequenceLabels<CapTypes> {
  const topic = topicOf(incident)
  const orphan = findOrphan(incident)
  const answer = replyTo(incident.facts, incident.decision)?.reply
  function partOf(posts: readonly Post[]): keyof typeof THREAD_TONES {
    const [hasPost, hasReply] = [orphan?.parent, orphan?.id].map(id => posts.some(post => post.id === id))
    if (hasPost) return hasReply ? 'both' : 'post'
    return hasReply ? 'reply' : 'neither'
  }
  function state({ id, disk: { ledgers, posts } }: Self): LaneState {
    if (orphan !== undefined) return { label: t.thread[partOf(posts)], tone: THREAD_TONES[partOf(posts)] }
    const amount = topic === 'share' ? shareOf(ledgers, id) : balanceOf(ledgers)
    const label = t.state({ topic, amount: formatAmount(amount) })
    if (amount < 0) return { label, tone: 'rival' }
    return { label, tone: amount === (answer?.kind === 'balance' ? answer.amount : 0) ? 'idle' : 'active' }
  }
  return {
    state,
    message(body) {
      if (body.kind === 'gossip' && topic === 'chat') return t.chatGossip({ part: partOf(body.posts) })
      return formatByKind(t.messages, {
        ...body,
        balance: 'ledgers' in body ? formatAmount(balanceOf(body.ledgers)) : '',
      })
    },
    request: operation =>
      formatByKind(t.requests, { ...operation, isReply: 'post' in operation && operation.post.id === orphan?.id }),
    reply(reply) {
      if (reply.kind !== 'thread') return formatByKind(t.replies, reply)
      return reply.heldCount > 0 ? t.thread.hidden : t.thread[partOf(reply.posts)]
    },
  }
}

const requestOfDecision = ({ requests }: Self, fact: CapFact): Request | undefined =>
  requests.find(({ n }) => fact.kind === 'acted' && 'request' in fact.action && n === fact.action.request)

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

function describeKnowledge(self: Self, { decision }: CapIncident, { knowledge: t }: StoryText): string {
  const request = requestOfDecision(self, decision)
  const kind = request?.operation.kind
  const values = valuesOf(self, request)
  if (kind === 'read' && heldPostCount(self) > 0) return t.orphan(values)
  return kind === 'withdraw' || kind === 'balance' ? t[kind](values) : t.account(values)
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

/** Names the payment that overdrew the account. Its reply follows the violation, so the witness lacks it. */
function findHarm({ facts, violation }: CapIncident) {
  if (violation?.invariant !== 'no-overdraft') return null
  const { node, paidIn, paidOut } = violation.values
  const payment = facts
    .slice(violation.n)
    .find(fact => fact.kind === 'replied' && fact.node === node && fact.reply.kind === 'paid')
  if (payment?.kind !== 'replied' || payment.reply.kind !== 'paid' || payment.atMs > violation.atMs) return null
  const balance = formatAmount(Number(paidIn) - Number(paidOut))
  const values = { amount: payment.reply.amount, node: payment.node, client: payment.client + 1, balance }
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
  const { reply, node, local } = answer
  const client = answer.client + 1
  if (reply.kind === 'thread') return reply.heldCount > 0 ? { text: t.hide({ client }), facts: [answer] } : null
  const queries = fork.slice(0, answer.n).filter(fact => {
    if (fact.kind !== 'sent' || !('request' in fact.body) || fact.body.request !== local) return false
    return ('ledgers' in fact.body ? fact.to : fact.node) === node
  })
  const answers = queries.filter(fact => fact.node !== node).slice(-QUERY_MESSAGES_MAX)
  const facts = [...(queries.length > QUERY_MESSAGES_MAX ? answers : queries), answer]
  if (reply.kind === 'balance') return { text: t.balance({ ...reply, client }), facts }
  if (decision.action.kind !== 'pay' || (reply.kind === 'paid' && answers.length === 0)) return null
  const isCovered = !sequel.some(fact => fact.kind === 'violated' && fact.invariant === 'no-overdraft')
  return { text: t.withdraw({ client, kind: reply.kind, isCovered }), facts }
}

function safeguardOf(self: Self, fact: CapFact, { safeguards }: StoryText): Safeguard | null {
  const request = requestOfDecision(self, fact)
  if (request === undefined || fact.kind !== 'acted') return null
  const { kind } = fact.action
  const safeguard = (id: keyof typeof safeguards, priority: number): Safeguard => {
    const values = { ...valuesOf(self, request), kind }
    return { ...safeguards[id], sentence: safeguards[id].sentence(values), priority }
  }
  if (shortfall(self, request) > 0) return kind === 'pay' ? null : safeguard('escrow', kind === 'refuse' ? 2 : 0)
  if (kind === 'hold-back') return heldPostCount(self) > 0 ? safeguard('holdBack', 1) : null
  if (request.operation.kind !== 'balance' || kind === 'query-peers') return null
  return kind === 'reply-consistent' ? safeguard('confirmed', 0) : safeguard('unconfirmed', 2)
}

export const createStory = (t: StoryText): MissionStory<CapTypes> => ({
  labels: incident => createLabels(incident, t),
  describeKnowledge: (self, incident) => describeKnowledge(self, incident, t),
  describeContext: incident => describeContext(incident, t),
  findHarm,
  describeAlternative: (incident, fork, firstChanged) => describeAlternative(incident, fork, firstChanged, t),
  safeguardOf: (self, fact) => safeguardOf(self, fact, t),
})
