import type { Fact, FactOf } from '../../../sim/model/facts.ts'
import type { InboxMessage } from '../../../sim/model/types.ts'
import type { NodeBadge, StudentView } from '../../../sim/model/view/screen.ts'
import type { ViewDefinition } from '../../kit/define-mission.ts'
import { describeMissionFact, lastHeardView } from '../../kit/view.ts'
import type { ExactlyOnceText } from '../en.ts'
import { confirmedKeys, isBank, pendingPayments, purchaseId } from '../protocol.ts'
import { ITEM_PRICES } from '../state.ts'
import type { ExactlyOnceFactTypes, ExactlyOnceTypes, Message, Operation, Self } from '../state.ts'

type ViewText = ExactlyOnceText['view']

const studentView = (self: Self, t: ViewText): StudentView => ({
  statePanel: [],
  peers: Object.fromEntries(
    self.peers.map(peer => [
      peer,
      lastHeardView(self.memory.lastHeard, peer, self.roles?.[peer] === 'bank' ? t.peerRole.bank : t.peerRole.till),
    ]),
  ),
})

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
      return t.charge(from, body.amount, key)
    case 'booked':
      if (isDoubleCharge(self, key)) return t.bookedTwice(from, key)
      return t.booked(from, key)
    case 'busy':
      return t.busy(from, key)
  }
}

/** Summarises a node for the instructor view. `memory` is empty while the node is crashed. */
function badge(memory: Partial<ExactlyOnceTypes['memory']>, self: Self, t: ViewText): NodeBadge {
  if (!isBank(self)) return { fill: 'empty', isLeader: false, label: '', summary: t.peerRole.till }
  const queueLength = memory.queue?.length ?? 0
  return { fill: 'full', isLeader: false, label: String(queueLength), summary: t.bankBadge(queueLength) }
}

/** Describes a fact together with what the bank's ledger held, or returns null if the ledger is irrelevant to it. */
function describeEvidence(
  fact: Fact<ExactlyOnceTypes>,
  violation: FactOf<'violated'> | undefined,
  t: ExactlyOnceText['evidence'],
): string | null {
  if (fact.kind === 'stored') {
    const { ledger } = fact.disk
    const purchase = violation?.values['purchase'] ?? ledger.at(-1)?.purchase
    const keys = ledger.filter(entry => entry.purchase === purchase).map(({ key }) => key)
    return keys.length === 0 ? null : t.ledger(fact.node, String(purchase), keys)
  }
  if (violation?.invariant !== 'no-lost-payment') return null
  if (fact.kind === 'sent' && fact.body.kind === 'booked') return t.falseBooked(fact.node, fact.to, fact.body.key)
  return fact.kind === 'replied' && fact.reply.kind === 'paid' ? t.falsePaid(fact.node, purchaseId(fact.reply)) : null
}

export function createView({
  view: t,
  facts,
  evidence,
  describeWrongMove,
}: ExactlyOnceText): ViewDefinition<ExactlyOnceTypes> {
  const command = ({ item }: Operation): string => t.command(t.items[item], ITEM_PRICES[item])
  return {
    student: self => studentView(self, t),
    describeMessage: (self, message) => describeMessage(self, message, t),
    describeRequest: (_self, request) => command(request.operation),
    describeReply: reply => t.replies[reply.kind](purchaseId(reply)),
    describeOperation: operation => `${command(operation)} (${purchaseId(operation)})`,
    describeFact: (fact, violation) => describeEvidence(fact, violation, evidence) ?? describeMissionFact(facts, fact),
    describeWrongMove: ({ node, action }: FactOf<'acted', ExactlyOnceFactTypes>) => describeWrongMove(node, action),
    badge: ({ memory }, self) => badge(memory, self, t),
  }
}
