// The story of a round of `exactly-once`: how often one purchase is in the bank's ledger, and what its till has heard.

import type { StoryText } from '#text/missions/exactly-once'
import { formatByKind } from '../../../i18n/message.ts'
import type { LaneState } from '../../../sim/model/view/sequence.ts'
import type { MissionStory, Safeguard, Statement } from '../../../sim/model/view/story.ts'
import { indexFacts } from '../../kit/fact-index.ts'
import { isAction, sendingOf, sentIn } from '../../kit/incident-messages.ts'
import { BLANK_LANE, safeguard } from '../../kit/play.ts'
import { messagesOf, purchaseOf } from '../blame.ts'
import type { PaymentFact, PaymentIncident } from '../blame.ts'
import { hasKey, isBank, pendingPayments, purchaseId, waitingCount } from '../protocol.ts'
import { ITEM_PRICES, QUEUE_CAPACITY } from '../state.ts'
import type { Charge, ExactlyOnceFactTypes, Self } from '../state.ts'

type PaymentStatement = Statement<ExactlyOnceFactTypes>

const chargesFor = (charges: readonly Charge[], purchase: string | null): Charge[] =>
  charges.filter(charge => charge.purchase === purchase)

const attemptsFor = (self: Self, purchase: string | null) =>
  pendingPayments(self).find(({ request }) => purchaseId(request.operation) === purchase)?.attempts

const chargeArrivalsWithKey = indexFacts<PaymentFact>(fact =>
  fact.kind === 'delivered' && fact.body.kind === 'charge' ? fact.body.key : null,
)

/** Returns the fsyncs of a ledger that has the purchase. */
const ledgersWith = (facts: readonly PaymentFact[], purchase: string | null) =>
  facts.filter(fact => fact.kind === 'stored').filter(({ disk }) => chargesFor(disk.ledger, purchase).length > 0)

function stateOf(self: Self, purchase: string | null, t: StoryText['states']): LaneState {
  if (!isBank(self)) {
    const attempts =
      attemptsFor(self, purchase) ?? self.memory.recentReplies.find(reply => purchaseId(reply) === purchase)
    if (attempts === undefined) return BLANK_LANE
    return attempts.confirmedKey === null
      ? { label: t.unconfirmed, tone: 'idle' }
      : { label: t.confirmed, tone: 'active' }
  }
  const waiting = waitingCount(self)
  if (purchase === null) return { label: t.waiting({ waiting }), tone: 'active' }
  const count = chargesFor(self.disk.ledger, purchase).length
  if (count > 0) return { label: t.charged({ count }), tone: count === 1 ? 'strong' : 'rival' }
  return chargesFor(self.memory.queue, purchase).length > 0
    ? { label: t.queued, tone: 'active' }
    : { label: t.notCharged, tone: 'idle' }
}

function describeKnowledge(self: Self, incident: PaymentIncident, t: StoryText['knowledge']): string {
  const { id: node, clockMs, disk, memory } = self
  const purchase = purchaseOf(incident)
  const [head] = memory.queue
  if (purchase === null && !isBank(self)) return t.noQueue({ node })
  const isAdmission = isAction(incident.decision, 'enqueue') || isAction(incident.decision, 'reject')
  if (purchase === null || isAdmission || (isBank(self) && head === undefined))
    return t.queue({ node, waiting: waitingCount(self), capacity: QUEUE_CAPACITY })
  if (head !== undefined) return t.ledger({ node, key: head.key, isKnown: hasKey(disk.ledger, head.key) })
  const attempts = attemptsFor(self, purchase)
  if (attempts === undefined) return t.unsent({ node, purchase })
  if (attempts.confirmedKey !== null) return t.confirmed({ node, key: attempts.confirmedKey })
  return attempts.isRejected ? t.busy({ node }) : t.silence({ node, ms: clockMs - attempts.firstSentAtMs })
}

/** Says when the money first moved, unless that is the harm itself, and how often a duplicate had reached the bank. */
function describeContext(incident: PaymentIncident, t: StoryText): PaymentStatement[] {
  const { facts, decision, violation } = incident
  const purchase = purchaseOf(incident)
  const [charge] = purchase === null ? [] : messagesOf(facts, purchase, violation ?? decision)
  const [first] = charge === undefined ? [] : ledgersWith(facts.slice(charge.n, (violation ?? decision).n), purchase)
  const [entry] = chargesFor(first?.disk.ledger ?? [], purchase)
  if (first === undefined || entry === undefined || first.atMs >= (violation ?? decision).atMs) return []
  const charged = { text: t.charged({ bank: first.node, ...entry }), facts: [first] }
  const key = decision.kind === 'acted' && 'key' in decision.action ? decision.action.key : entry.key
  const arrivals = chargeArrivalsWithKey(facts, key, decision.n)
  if (arrivals.length < 2 || decision.node !== first.node) return [charged]
  return [charged, { text: t.repeated({ key, count: arrivals.length }), facts: arrivals }]
}

function describeAlternative(
  incident: PaymentIncident,
  fork: readonly PaymentFact[],
  firstChanged: number,
  t: StoryText['alternatives'],
): PaymentStatement | null {
  const purchase = purchaseOf(incident)
  if (purchase === null) {
    const key = sendingOf(incident.facts, incident.witness.at(-1))?.body.key
    const busy = sentIn(fork.slice(firstChanged)).find(({ body }) => body.kind === 'busy' && body.key === key)
    return busy === undefined ? null : { text: t.rejected({ till: busy.to }), facts: [busy] }
  }
  const reply = fork
    .filter(fact => fact.kind === 'replied')
    .find(fact => fact.reply.kind !== 'statement' && purchaseId(fact.reply) === purchase)
  const ledgers = ledgersWith(fork, purchase)
  const [first] = ledgers
  const messages = messagesOf(fork, purchase, reply !== undefined && reply.n >= firstChanged ? reply : null)
  if (first === undefined) return reply ? null : { text: t.stillWaiting, facts: messages }
  if (chargesFor(ledgers.at(-1)?.disk.ledger ?? [], purchase).length > 1) return null
  return reply?.reply.kind === 'paid' && reply.n > first.n
    ? { text: t.paid({ purchase, client: reply.client + 1 }), facts: [...messages, reply] }
    : { text: t.chargedOnce({ purchase }), facts: [...messages, first] }
}

function safeguardOf(self: Self, fact: PaymentFact, t: StoryText['safeguards']): Safeguard | null {
  if (fact.kind !== 'acted') return null
  const { node, action } = fact
  if (action.kind === 'ack-duplicate') return safeguard(t.duplicate, { node, key: action.key }, 2)
  if (action.kind === 'reply-paid') return safeguard(t.paid, { node }, 0)
  const key = action.kind === 'retry' ? self.memory.attempts[action.request]?.keys.at(-1) : undefined
  if (key === undefined) return null
  return safeguard(t.retry, { node, key }, 1)
}

export const createStory = (t: StoryText): MissionStory<ExactlyOnceFactTypes> => ({
  labels(incident) {
    const purchase = purchaseOf(incident)
    return {
      state: self => stateOf(self, purchase, t.states),
      message: body => formatByKind(t.messages, body),
      request: operation =>
        formatByKind(t.requests, {
          ...operation,
          purchase: purchaseId(operation),
          amount: ITEM_PRICES[operation.item],
        }),
      reply: ({ kind }) => t.replies[kind],
    }
  },
  drawsEveryAttempt: true,
  describeKnowledge: (self, incident) => describeKnowledge(self, incident, t.knowledge),
  describeContext: incident => describeContext(incident, t),
  describeAlternative: (incident, fork, firstChanged) =>
    describeAlternative(incident, fork, firstChanged, t.alternatives),
  safeguardOf: (self, fact) => safeguardOf(self, fact, t.safeguards),
})
