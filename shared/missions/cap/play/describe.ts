// What the screens show of a node: its state, its peers, and the texts of messages and requests.

import type { Fact, FactOf } from '../../../sim/model/facts.ts'
import type { InboxMessage, NodeId } from '../../../sim/model/types.ts'
import type { PeerView, StudentView } from '../../../sim/model/view/screen.ts'
import type { ViewDefinition } from '../../kit/define-mission.ts'
import { describeMissionFact, lastHeardView } from '../../kit/view.ts'
import type { CapText } from '../en.ts'
import { balanceOf, isSilent, ledgerOf, localShare, shareOf } from '../protocol.ts'
import type { CapFactTypes, CapTypes, Message, Self } from '../state.ts'

type ViewText = CapText['view']

function peerView(self: Self, peer: NodeId, t: ViewText): PeerView {
  const share = shareOf(self.disk.ledgers, peer)
  return lastHeardView(self.memory.lastHeard, peer, isSilent(self, peer) ? t.lastKnownShare(share) : t.share(share))
}

function studentView(self: Self, t: ViewText): StudentView {
  return {
    statePanel: [
      { label: t.statePanel.share, value: String(localShare(self)), where: 'disk' },
      { label: t.statePanel.balance, value: String(balanceOf(self.disk.ledgers)), where: 'disk' },
    ],
    peers: Object.fromEntries(self.peers.map(peer => [peer, peerView(self, peer, t)])),
  }
}

/**
 * Describes an inbox message. The text never quotes a peer's share, because later messages change the share and the
 * board would then contradict the text.
 */
function describeMessage({ from, body }: InboxMessage<Message>, t: ViewText): string {
  switch (body.kind) {
    case 'request-ledgers':
      return t.requestsLedgers(from)
    case 'request-loan':
      return t.requestsLoan(from, body.amount)
    case 'gossip':
    case 'ledgers':
    case 'loan':
      return t.sends[body.kind](from)
  }
}

function describeFact(fact: Fact<CapTypes>, { facts, stored }: Pick<CapText, 'facts' | 'stored'>): string | null {
  if (fact.kind !== 'stored') return describeMissionFact(facts, fact)
  const { deposited, paid } = ledgerOf(fact.disk.ledgers, fact.node)
  return stored(fact.node, deposited, paid, shareOf(fact.disk.ledgers, fact.node))
}

function describeWrongMove({ node, action }: FactOf<'acted', CapFactTypes>, t: CapText['wrongMoves']): string | null {
  switch (action.kind) {
    case 'pay':
      return t.pay(node, action.amount, action.share)
    case 'reply-consistent':
      return t.replyConsistent(node, action.balance, action.confirmed, action.peers)
    case 'lend-without-debit':
      return t.lendWithoutDebit(node, action.amount, action.borrower)
    case 'show-all':
      return t.showAll(node)
    case 'borrow':
      return t.borrow(node, action.lender)
    case 'set-policy':
      return t.setCredit(node, action.credit)
    default:
      return null
  }
}

export const createView = ({ view: t, facts, stored, wrongMoves }: CapText): ViewDefinition<CapTypes> => ({
  student: self => studentView(self, t),
  describeMessage: (_self, message) => describeMessage(message, t),
  describeRequest: (_self, { operation }) => t.operation(operation),
  describeReply: t.reply,
  describeOperation: t.operation,
  describeFact: fact => describeFact(fact, { facts, stored }),
  describeWrongMove: (move: FactOf<'acted', CapFactTypes>) => describeWrongMove(move, wrongMoves),
  badge({ disk }, { id }) {
    const share = localShare({ id, disk })
    return { fill: 'empty', isLeader: false, label: String(share), summary: t.share(share) }
  },
})
