import type { Fact, FactOf } from '../../../sim/model/facts.ts'
import type { InboxMessage, NodeId } from '../../../sim/model/types.ts'
import type { PeerView, StudentView } from '../../../sim/model/view/screen.ts'
import type { ViewDefinition } from '../../kit/define-mission.ts'
import { describeMissionFact, lastHeardView } from '../../kit/view.ts'
import type { ShardingText } from '../en.ts'
import { violatedShardId } from '../invariants.ts'
import { heldShard, queueOf, shardsOnMap, storesShard } from '../protocol.ts'
import type { Message, Self, ShardingFactTypes, ShardingTypes } from '../state.ts'

type ViewText = ShardingText['view']

const peerView = (self: Self, peer: NodeId, t: ViewText): PeerView =>
  lastHeardView(self.memory.lastHeard, peer, t.shardList(shardsOnMap(self, peer)))

const studentView = (self: Self, t: ViewText): StudentView => ({
  statePanel: [
    {
      label: t.statePanel.shards,
      value: self.disk.shards.map(({ shardId }) => shardId).join(' ') || '-',
      where: 'disk',
    },
    { label: t.statePanel.queue, value: String(queueOf(self).length), where: 'memory' },
  ],
  peers: Object.fromEntries(self.peers.map(peer => [peer, peerView(self, peer, t)])),
})

function describeMessage({ from, body }: InboxMessage<Message>, t: ViewText): string {
  switch (body.kind) {
    case 'move':
      return t.moveCard(from, body.shard.shardId, body.shard.epoch)
    case 'move-ack':
      return t.ackCard(from, body.shardId)
    case 'shard-map':
      return t.mapCard(from)
    case 'offer':
      return t.offerCard(from)
  }
}

/** Describes a step of a witness by what it shows about the violation's shard. Returns null otherwise. */
function describeEvidence(
  fact: Fact<ShardingFactTypes>,
  violation: FactOf<'violated'>,
  { evidence, view }: Pick<ShardingText, 'evidence' | 'view'>,
): string | null {
  const shardId = violatedShardId(violation)
  if (fact.kind === 'replied')
    return evidence.replied(fact.node, fact.client + 1, shardId, fact.reply.epoch, view.reply(fact.reply))
  if (fact.kind !== 'stored') return null
  const shard = heldShard(fact, shardId)
  if (shard !== undefined) return evidence.owns(fact.node, shardId, shard.epoch)
  return storesShard(fact, shardId) ? null : evidence.lacks(fact.node, shardId)
}

function describeWrongMove(
  { node, action }: FactOf<'acted', ShardingFactTypes>,
  t: ShardingText['wrongMoves'],
): string | null {
  switch (action.kind) {
    case 'keep-serving':
    case 'delete-copy-early':
      return t[action.kind](node, action.shardId, action.to)
    case 'install-shard':
      return t[action.kind](node, action.shardId, action.epoch, action.ownedEpoch)
    case 'ack-move':
      return t[action.kind](node, action.shardId, action.epoch)
    default:
      return null
  }
}

export const createView = ({ view: t, facts, evidence, wrongMoves }: ShardingText): ViewDefinition<ShardingTypes> => ({
  student: self => studentView(self, t),
  describeMessage: (_self, message) => describeMessage(message, t),
  describeRequest: (_self, request) => t.operation(request.operation),
  describeReply: t.reply,
  describeOperation: t.operation,
  describeFact: (fact: Fact<ShardingFactTypes>, violation?: FactOf<'violated'>) =>
    (violation && describeEvidence(fact, violation, { evidence, view: t })) ??
    (fact.kind === 'stored'
      ? evidence.stored(fact.node, t.shardList(fact.disk.shards.map(({ shardId }) => shardId)))
      : describeMissionFact(facts, fact)),
  describeWrongMove: (move: FactOf<'acted', ShardingFactTypes>) => describeWrongMove(move, wrongMoves),
  badge: ({ disk: { shards } }) => ({
    fill: shards.length === 0 ? 'empty' : 'third',
    isLeader: false,
    label: shards.length === 0 ? '' : String(shards.length),
    summary: t.shardList(shards.map(({ shardId }) => shardId)),
  }),
})
