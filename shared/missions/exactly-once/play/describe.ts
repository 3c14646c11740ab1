// Puts a node's badge, its messages and the facts into words.

import type { BadgesText, ExactlyOnceText, ViewText } from '#text/missions/exactly-once'
import type { Coded } from '../../../i18n/message.ts'
import type { Fact, FactOf } from '../../../sim/model/facts.ts'
import type { InboxMessage, NodeId } from '../../../sim/model/types.ts'
import type { ViewDefinition } from '../../kit/define-mission.ts'
import { describeFactByKind, withArguments } from '../../kit/view.ts'
import type { Badge, Lane } from '../../kit/view.ts'
import { confirmedKeys, isBank, pendingPayments, purchaseId, unconfirmedPayments } from '../protocol.ts'
import { ITEM_PRICES } from '../state.ts'
import type { BankResponse, ExactlyOnceTypes, Message, Operation, Self } from '../state.ts'

/** Returns whether the bank confirmed `key` after another key of the same purchase. The client may have left. */
function isDoubleCharge(self: Self, key: string): boolean {
  const pending = pendingPayments(self).map(({ attempts }) => confirmedKeys(self, attempts.keys, attempts.confirmedKey))
  const answered = self.memory.recentReplies.map(reply => confirmedKeys(self, reply.keys, reply.confirmedKey))
  return [...pending, ...answered].some(keys => keys.indexOf(key) > 0)
}

function describeMessage(self: Self, message: InboxMessage<Message>, t: ViewText): string {
  const { from, body } = message
  const { key } = body
  switch (body.kind) {
    case 'charge':
      return t.charge({ till: from, amount: body.amount, key })
    case 'booked':
      if (isDoubleCharge(self, key)) return t.bookedTwice({ bank: from, key })
      return t.booked({ bank: from, key })
    case 'busy':
      return t.busy({ bank: from, key })
  }
}

/** A double charge stays on the bank's badge until the ledger has grown by this many entries. */
const RECENT_CHARGE_COUNT = 6

/** Returns a recent double charge if there is one, or else a backlog, or else the bank's latest response. */
function summarizeBank({ ledger }: Self['disk'], response: BankResponse | null, queued: number): Coded<BadgesText> {
  for (const { purchase } of ledger.slice(-RECENT_CHARGE_COUNT).toReversed()) {
    const count = ledger.filter(entry => entry.purchase === purchase).length
    if (count > 1) return { code: 'overcharged', purchase, count }
  }
  if (response === null || queued > 1) return { code: 'bank', queued }
  return { code: 'responded', key: response.key, outcome: response.outcome }
}

/** Returns the key of each attempt at the unconfirmed payment that a till has tried most often. */
const keysOfMostTried = (self: Self): readonly string[] =>
  unconfirmedPayments(self)
    .map(({ attempts }) => attempts.keys)
    .toSorted((a, b) => b.length - a.length)[0] ?? []

/** Shows the bank's queue and ledger, or the payment that a till has tried most often. */
function badge(self: Self): Badge<BadgesText> {
  // A crashed node's memory is an empty object.
  const memory: Partial<Self['memory']> = self.memory
  const { queue = [], lastResponse = null, attempts } = memory
  if (isBank(self)) return { fill: 'full', label: '', summary: summarizeBank(self.disk, lastResponse, queue.length) }
  const keys = attempts === undefined ? [] : keysOfMostTried(self)
  const key = keys.at(-1)
  if (key === undefined) return { fill: 'empty', label: '', summary: { code: 'till' } }
  return {
    fill: 'third',
    label: keys.length === 1 ? '' : `×${keys.length}`,
    summary: { code: 'attempt', key, attempt: keys.length },
  }
}

/** Shows a till's retries, and what they cause at the bank. First attempts are routine. */
function lane(self: Self): Lane<BadgesText> {
  if (isBank(self)) {
    const outcome = self.memory.lastResponse?.outcome ?? 'booked'
    if (outcome === 'booked') return { fill: 'empty', label: '', summary: { code: 'bank', queued: 0 } }
    return { fill: 'third', label: '', summary: { code: outcome } }
  }
  const keys = keysOfMostTried(self)
  if (keys.length < 2) return { fill: 'empty', label: '', summary: { code: 'till' } }
  const label = `×${keys.length}`
  return new Set(keys).size === 1
    ? { fill: 'third', label, summary: { code: 'sameKey' } }
    : { fill: 'full', label, summary: { code: 'newKey' } }
}

/** Describes a fact together with what the bank's ledger held, or returns null if the ledger is irrelevant to it. */
function describeQuestionEvidence(
  fact: Fact<ExactlyOnceTypes>,
  violation: FactOf<'violated'> | undefined,
  t: ExactlyOnceText['evidence'],
): string | null {
  if (fact.kind === 'stored') {
    const { ledger } = fact.disk
    const purchase = violation?.values['purchase'] ?? ledger.at(-1)?.purchase
    const keys = ledger.filter(entry => entry.purchase === purchase).map(({ key }) => key)
    return keys.length === 0
      ? null
      : t.ledger({ bank: fact.node, purchase: String(purchase), keys, keyCount: keys.length })
  }
  if (violation?.invariant !== 'no-lost-payment') return null
  if (fact.kind === 'sent' && fact.body.kind === 'booked')
    return t.falseBooked({ bank: fact.node, till: fact.to, key: fact.body.key })
  return fact.kind === 'replied' && fact.reply.kind === 'paid'
    ? t.falsePaid({ till: fact.node, purchase: purchaseId(fact.reply) })
    : null
}

const blameArguments = ({ till, atFault }: { till: NodeId; atFault: NodeId }) => ({ isBankAtFault: atFault !== till })

export function createView({
  view: t,
  facts,
  evidence,
  invariants,
}: ExactlyOnceText): ViewDefinition<ExactlyOnceTypes> {
  const command = ({ kind, item }: Operation): string =>
    kind === 'get-statement' ? t.getStatement : t.command({ item: t.items[item], amount: ITEM_PRICES[item] })
  return {
    describeMessage: (self, message) => describeMessage(self, message, t),
    describeRequest: (_self, request) => command(request.operation),
    describeReply: reply => t.replies[reply.kind]({ purchase: purchaseId(reply) }),
    describeOperation: operation => `${command(operation)} (${purchaseId(operation)})`,
    describeFact: (fact, violation) =>
      describeQuestionEvidence(fact, violation, evidence) ?? describeFactByKind(facts, fact),
    badge,
    lane,
    invariants: { ...invariants, 'no-lost-payment': withArguments(invariants['no-lost-payment'], blameArguments) },
  }
}
