import type { Fact } from '../../../sim/model/facts.ts'
import { formatLogicalTimestamp } from '../../../sim/model/fields.ts'
import type { InboxMessage, NodeId } from '../../../sim/model/types.ts'
import type { PeerView, StudentView } from '../../../sim/model/view/screen.ts'
import type { ViewDefinition } from '../../kit/define-mission.ts'
import { describeMissionFact, lastHeardView } from '../../kit/view.ts'
import type { LogicalClocksText } from '../en.ts'
import { pairToCompare, orderStatusOf } from '../protocol.ts'
import { lamportClock, PURCHASE_ORDERS } from '../state.ts'
import type { Entry, LogicalClocksTypes, Message, Operation, Reply, Self } from '../state.ts'
import { eventOf } from '../tracking.ts'

type ViewText = LogicalClocksText['view']

const describeCommand = ({ verb, order }: Pick<Entry, 'verb' | 'order'>, t: ViewText): string =>
  t.command(t.verbs[verb], order)

function peerView({ disk, memory }: Self, peer: NodeId, t: ViewText): PeerView {
  const unacknowledged = disk.outbox.filter(({ acks }) => !acks.includes(peer)).length
  return lastHeardView(memory.lastHeard, peer, unacknowledged === 0 ? null : t.mayLack(unacknowledged))
}

function studentView(self: Self, t: ViewText): StudentView {
  const { disk } = self
  return {
    statePanel: [
      { label: t.statePanel.clock, value: String(lamportClock(disk.timestamp)), where: 'disk' },
      ...PURCHASE_ORDERS.map(order => ({
        label: t.statePanel.order(order),
        value: t.statuses[orderStatusOf(disk.log, order)],
        where: 'disk' as const,
      })),
      { label: t.statePanel.outbox, value: String(disk.outbox.length), where: 'disk' },
    ],
    peers: Object.fromEntries(self.peers.map(peer => [peer, peerView(self, peer, t)])),
  }
}

const describeMessage = ({ from, body }: InboxMessage<Message>, t: ViewText): string =>
  body.kind === 'ack'
    ? t.ackMessage(from, body.id)
    : t.operationMessage(from, body.entry.id, describeCommand(body.entry, t))

function describeRequest(self: Self, operation: Operation, t: ViewText): string {
  if (operation.kind === 'place') return describeCommand(operation, t)
  const pair = pairToCompare(self)
  return pair === null ? t.compare : t.comparePair(pair[0].id, pair[1].id)
}

function describeReply(reply: Reply, t: ViewText): string {
  switch (reply.kind) {
    case 'placed':
      return t.placed(reply.entry.id, formatLogicalTimestamp(reply.entry.timestamp))
    case 'relation':
      return t.relation(reply.first, reply.second, reply.relation)
    case 'no-pair':
      return t.tooFew
  }
}

/** Describes the facts of which witnesses consist, with the operations that they are about. Null for other facts. */
function describeEvidence(fact: Fact<LogicalClocksTypes>, t: LogicalClocksText['evidence']): string | null {
  if (fact.kind === 'stored') return t.stored(fact.node, fact.disk.log.length, fact.disk.log.at(-1)?.id ?? null)
  const event = fact.kind === 'acted' ? eventOf(fact) : null
  if (event === null) return null
  const timestamp = formatLogicalTimestamp(event.timestamp)
  return event.applies === null
    ? t.creates(event.node, event.name, timestamp)
    : t.applies(event.node, event.applies, timestamp)
}

export const createView = ({
  view: t,
  facts,
  evidence,
  wrongMove,
}: LogicalClocksText): ViewDefinition<LogicalClocksTypes> => ({
  student: self => studentView(self, t),
  describeMessage: (_self, message) => describeMessage(message, t),
  describeRequest: (self, { operation }) => describeRequest(self, operation, t),
  describeReply: reply => describeReply(reply, t),
  describeOperation: operation => (operation.kind === 'place' ? describeCommand(operation, t) : t.compare),
  describeFact: fact => describeEvidence(fact, evidence) ?? describeMissionFact(facts, fact),
  describeWrongMove: ({ node, action: { kind, mistake } }) =>
    mistake === undefined ? null : wrongMove(node, kind, mistake),
  badge({ disk }) {
    const clock = lamportClock(disk.timestamp)
    return {
      fill: 'empty',
      isLeader: false,
      label: clock === 0 ? '' : `L${clock}`,
      summary: t.logLength(disk.log.length),
    }
  },
})
