// The class's debrief of a violation in `exactly-once`: the keys that the tills sent for one purchase and the bank's
// ledger entries for it, or the bank's queue.

import type { PlayText } from '#text/missions/exactly-once'
import type { NodeId } from '../../../sim/model/types.ts'
import type { CauseCell, CauseScene, TracedCause } from '../../../sim/model/view/cause.ts'
import { culpritAt, factAfter, otherNodeOf } from '../../kit/cause-facts.ts'
import type { CausePictures } from '../../kit/mistakes.ts'
import { requestOf } from '../../kit/protocol.ts'
import { confirmedKeys, freshKey, isBank, pendingPayments, purchaseId, waitingCount } from '../protocol.ts'
import type { Mistake } from '../protocol.ts'
import type { Action, ExactlyOnceTypes, Self } from '../state.ts'

type Cause = TracedCause<ExactlyOnceTypes, Mistake>
type Pictures = CausePictures<ExactlyOnceTypes>
type Text = PlayText['cause']

/** A wrong move about one purchase, and how its picture labels it. */
interface Move {
  purchase: string
  client: number
  heading: string
  value: string
}

/** How many keys fit into a row. */
const KEYS_MAX = 2

function moveOf(self: Self, action: Action, t: Text): Move | null {
  const [head] = self.memory.queue
  if (head !== undefined && (action.kind === 'book' || action.kind === 'ack-duplicate')) {
    const heading = action.kind === 'book' ? t.charges : t.onlyConfirms
    return { purchase: head.purchase, client: head.client, heading, value: head.key }
  }
  if (!('request' in action) || action.kind === 'send-statement') return null
  const request = requestOf(self, action.request)
  const payment = { purchase: purchaseId(request.operation), client: request.operation.client }
  switch (action.kind) {
    case 'charge':
    case 'retry':
      return {
        ...payment,
        heading: t.sendsKey,
        value: self.memory.attempts[request.n]?.keys.at(-1) ?? payment.purchase,
      }
    case 'charge-with-new-key':
      return { ...payment, heading: t.sendsKey, value: freshKey(self, request) }
    case 'reply-paid':
      return { ...payment, heading: t.says, value: t.paid }
    case 'reply-not-charged':
      return { ...payment, heading: t.says, value: t.notCharged }
  }
}

function symptomOf({ violation }: Cause): keyof Text['symptoms'] {
  if (violation.invariant === 'no-double-charge') return 'doubleCharge'
  return violation.invariant === 'no-lost-payment' ? 'lostPayment' : 'hiddenCharge'
}

function ledgerCells({ disk }: Self, purchase: string, t: PlayText): CauseCell[] {
  const entries = disk.ledger.filter(entry => entry.purchase === purchase)
  if (entries.length === 0) return [{ label: t.cause.noEntry }]
  return entries.map(({ key, amount }) => ({ label: key, note: t.money({ amount }), fill: 'solid' }))
}

function attemptCells(self: Self, purchase: string, t: Text): CauseCell[] {
  const { keys = [], confirmedKey = null } =
    pendingPayments(self).find(({ request }) => purchaseId(request.operation) === purchase)?.attempts ??
    self.memory.recentReplies.findLast(reply => purchaseId(reply) === purchase) ??
    {}
  const confirmed = confirmedKeys(self, keys, confirmedKey)
  // A confirmed key comes first, so that it is never left out.
  return [...new Set([...confirmed, ...keys])].map(key => ({
    label: key,
    note: confirmed.includes(key) ? t.confirmed : t.sent,
  }))
}

const roleCell = (self: Self, t: Text): CauseCell => ({ label: isBank(self) ? t.bank : t.till, fill: 'muted' })

function effectOf(cause: Cause, { client }: Move, bank: NodeId, t: Text): CauseScene<ExactlyOnceTypes> {
  const { mistake, violation, witness } = cause
  const outcome = { heading: t.client({ number: client }), isWrong: true }
  const reply = witness.find(fact => fact.kind === 'replied')
  if (violation.invariant === 'no-lost-payment' && reply !== undefined) {
    const { node } = reply
    return {
      title: t.unpaid({ till: node }),
      fact: reply,
      outcome: { ...outcome, node, sources: [node], value: t.paid },
      ...(mistake.code === 'falseDuplicate' && {
        evidence: { nodes: [node], text: t.hadConfirmation({ till: node }), isCorrect: true },
      }),
    }
  }
  const isDouble = violation.invariant === 'no-double-charge'
  return {
    title: isDouble ? t.chargedTwice({ bank }) : t.chargedAnyway,
    fact: violation,
    outcome: { ...outcome, node: bank, sources: [bank], value: isDouble ? t.paidTwice : t.charged },
  }
}

function explainPurchase(cause: Cause, move: Move, t: PlayText): Pictures {
  const { node, decision, mistake, facts, stateAt } = cause
  const { purchase, heading, value } = move
  const bank = stateAt(decision).nodes.find(({ self }) => isBank(self))?.self.id ?? node
  const charges = facts
    .slice(0, cause.violation.n)
    .filter(fact => fact.kind === 'sent')
    .filter(({ body }) => body.kind === 'charge' && body.purchase === purchase)
  const charge = charges.findLast(({ n }) => n < decision.n)
  // A till that used a fresh key broke a rule too, so it is no fair alternative on the ballot.
  const candidates = [bank, charge?.node, ...culpritAt(cause).peers].filter(
    id => !charges.some(fact => fact.node === id && fact.body.key !== purchase),
  )
  const rowsOf: Pictures['rowsOf'] = ({ nodes }) =>
    nodes.map(({ self, state }) => {
      const attempts = state === 'crashed' ? [] : attemptCells(self, purchase, t.cause)
      const cells = isBank(self) ? ledgerCells(self, purchase, t) : attempts
      const keys = Array.from({ length: KEYS_MAX }, (_, index) => cells[index] ?? { label: '' })
      return { node: self.id, cells: [roleCell(self, t.cause), ...keys] }
    })
  // A duplicated message matters only to a bank that charges it again.
  const isFaultRelevant =
    cause.fault !== null && (cause.fault.type !== 'duplicate' || mistake.code === 'missedDuplicate')
  return {
    ...t.cause.symptoms[symptomOf(cause)],
    otherNode: otherNodeOf(culpritAt(cause), ...candidates),
    rowsOf,
    ...(!isFaultRelevant &&
      charge !== undefined && {
        fault: {
          title: t.cause.charge({ till: charge.node }),
          fact: charge,
          notes: { [charge.node]: [t.cause.sends({ key: charge.body.key })] },
        },
      }),
    decision: {
      fact: decision,
      outcome: { node, sources: [node], heading, value },
      evidence: { nodes: [node] },
    },
    effect: effectOf(cause, move, bank, t.cause),
  }
}

/** Pictures a queue that is too long, because the bank accepted a charge too many or had raised its capacity. */
function explainLongQueue(cause: Cause, capacity: number | null, t: Text): Pictures {
  const { node, decision, violation } = cause
  const outcome =
    capacity === null ? { heading: t.queues, value: t.oneMore } : { heading: t.capacity, value: String(capacity) }
  return {
    ...t.symptoms.longQueue,
    otherNode: otherNodeOf(culpritAt(cause)),
    rowsOf: ({ nodes }) =>
      nodes.map(({ self, state }) => {
        const hasQueue = isBank(self) && state !== 'crashed'
        const queue: CauseCell = hasQueue
          ? { label: t.waiting({ count: waitingCount(self) }), fill: 'solid' }
          : { label: '' }
        return { node: self.id, cells: [roleCell(self, t), queue] }
      }),
    decision: {
      fact: decision,
      outcome: { ...outcome, node, sources: [node] },
      evidence: { nodes: [node] },
    },
    effect: { title: t.queueAfterwards, fact: factAfter(cause, capacity === null ? decision : violation) },
  }
}

export function explainCause(cause: Cause, t: PlayText): Pictures | null {
  const { decision, violation } = cause
  if (decision.kind !== 'acted') return null
  const { action } = decision
  if (action.kind === 'enqueue') return explainLongQueue(cause, null, t.cause)
  if (action.kind === 'set-queue-capacity') return explainLongQueue(cause, action.queueCapacity, t.cause)
  const move = moveOf(culpritAt(cause), action, t.cause)
  return move === null || move.purchase !== violation.values['purchase'] ? null : explainPurchase(cause, move, t)
}
