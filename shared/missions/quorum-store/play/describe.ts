import type { Fact, FactOf } from '../../../sim/model/facts.ts'
import type { InboxMessage } from '../../../sim/model/types.ts'
import type { NodeBadge, StudentView } from '../../../sim/model/view/screen.ts'
import type { ViewDefinition } from '../../kit/define-mission.ts'
import { describeMissionFact, lastHeardView } from '../../kit/view.ts'
import type { QuorumStoreText } from '../en.ts'
import { activeRequests, localValue, replicaCount } from '../protocol.ts'
import { currentEpoch, keysInEpoch, quorumSizes, UNWRITTEN } from '../state.ts'
import type { Message, QuorumStoreFactTypes, QuorumStoreTypes, Self } from '../state.ts'

type ViewText = QuorumStoreText['view']

function studentView(self: Self, t: ViewText): StudentView {
  const { readQuorum, writeQuorum } = quorumSizes(self.timings)
  const replicas = replicaCount(self)
  return {
    statePanel: [
      { label: t.statePanel.readQuorum, value: t.outOf(readQuorum, replicas), where: null },
      {
        label: t.statePanel.writeQuorum,
        value: t.outOf(writeQuorum, replicas),
        note: readQuorum + writeQuorum > replicas ? t.overlap : t.noOverlap,
        where: null,
      },
      ...keysInEpoch(currentEpoch(self.timings)).map(key => ({
        label: t.statePanel.localValue(key),
        value: localValue(self, key).value,
        where: 'disk' as const,
      })),
    ],
    peers: Object.fromEntries(self.peers.map(peer => [peer, lastHeardView(self.memory.lastHeard, peer)])),
  }
}

function describeMessage({ from, body }: InboxMessage<Message>, t: ViewText): string {
  switch (body.kind) {
    case 'query':
      return t.queryMessage(from, body.key)
    case 'store':
      return t.storeMessage(from, body.key, body.versionedValue.value, body.versionedValue.version[0])
    case 'query-response':
      return t.valueMessage(from, body.key, body.versionedValue.value, body.versionedValue.version[0])
    case 'store-ack':
      return t.storedMessage(from, body.key, body.version[0])
  }
}

/** Shows the node's version of the key that clients use most, so that a class can compare the replicas. */
function badge(
  { disk, memory }: { disk: Self['disk']; memory: Partial<Self['memory']> },
  self: Self,
  t: ViewText,
): NodeBadge {
  // A crashed node's memory is an empty object.
  const count = Object.keys(memory.coordinations ?? {}).length === 0 ? 0 : activeRequests(self).length
  const [key] = keysInEpoch(currentEpoch(self.timings))
  const { value, version } = disk.registers[key] ?? UNWRITTEN
  const { readQuorum, writeQuorum } = quorumSizes(self.timings)
  return {
    fill: count === 0 ? 'empty' : 'third',
    isLeader: false,
    label: count === 0 ? '' : String(count),
    summary: t.holds(key, value, version[0]),
    quorumSize: Math.max(readQuorum, writeQuorum),
  }
}

/** In a witness, a disk write names only the key of the violation, and a reply also names its version. */
function describeFact(
  fact: Fact<QuorumStoreTypes>,
  violation: FactOf<'violated'> | undefined,
  { facts, evidence }: QuorumStoreText,
): string | null {
  if (fact.kind === 'stored') {
    const key = violation?.values['key']
    const registers = Object.entries(fact.disk.registers).filter(([name]) => key === undefined || name === key)
    return evidence.stored(fact.node, registers)
  }
  if (fact.kind !== 'replied' || violation === undefined || fact.reply.kind === 'failed')
    return describeMissionFact(facts, fact)
  const { node, client, reply } = fact
  return reply.kind === 'stored'
    ? evidence.acknowledged(node, client + 1, reply.key, reply.version[0])
    : evidence.returned(node, client + 1, reply.key, reply.value, reply.version[0])
}

function describeWrongMove(
  { node, action }: FactOf<'acted', QuorumStoreFactTypes>,
  t: QuorumStoreText['wrongMoves'],
): string | null {
  switch (action.kind) {
    case 'store':
    case 'write-back':
      if (action.responses < action.readQuorum) return t[action.kind](node, action)
      return action.durable ? t.needlessWriteBack(node, action) : t.countedUnpersisted(node, action)
    case 'store-with-timestamp':
      return t.storeWithTimestamp(node, action)
    case 'reply-ok':
      return t.replyOk(node, action)
    case 'reply-value':
      return action.responses < action.readQuorum ? t.replyEarly(node, action) : t.replyUnreplicated(node, action)
    case 'ack':
    case 'respond':
      return action.durable ? null : t[action.kind](node)
    case 'set-quorum-sizes':
      return t.setQuorums(node, action.readQuorum, action.writeQuorum, action.replicas)
    default:
      return null
  }
}

export const createView = (text: QuorumStoreText): ViewDefinition<QuorumStoreTypes> => ({
  student: self => studentView(self, text.view),
  describeMessage: (_self, message) => describeMessage(message, text.view),
  describeRequest: (_self, { operation }) => text.view.command(operation),
  describeReply: text.view.reply,
  describeOperation: text.view.command,
  describeFact: (fact, violation) => describeFact(fact, violation, text),
  describeWrongMove: (move: FactOf<'acted', QuorumStoreFactTypes>) => describeWrongMove(move, text.wrongMoves),
  badge: (state, self) => badge(state, self, text.view),
})
