// Compares what a node knew with the global state: surprises and bets. Also writes the bot log.

import type { MissionDebrief } from '../../../sim/model/mission.ts'
import { NODE_IDS } from '../../../sim/model/types.ts'
import type { NodeId } from '../../../sim/model/types.ts'
import type { Bet, BotLogLine, GlobalNodeState, GlobalState } from '../../../sim/model/view/screen.ts'
import { nodeAtSeat, nodesWhere, settleYesNoBet } from '../../kit/debrief.ts'
import { messageOf } from '../../kit/protocol.ts'
import type { ShardingText } from '../en.ts'
import {
  hasNewEpoch,
  heldShard,
  highestEpochOwned,
  ownerOnMap,
  queueOf,
  rankOfferRecipients,
  shouldMoveShard,
} from '../protocol.ts'
import { SHARD_IDS } from '../state.ts'
import type { Action, Self, ShardId, ShardingTypes } from '../state.ts'

type DebriefText = ShardingText['debrief']

const queueLengthAt = ({ self, state }: GlobalNodeState<ShardingTypes>): number =>
  state === 'crashed' ? 0 : queueOf(self).length

const findNode = ({ nodes }: GlobalState<ShardingTypes>, id: NodeId): GlobalNodeState<ShardingTypes> | undefined =>
  nodes.find(({ self }) => self.id === id)

/** Returns the shards for which the node's map is wrong, with their true owners. Omits shards that have no owner. */
const staleMapEntries = (self: Self, global: GlobalState<ShardingTypes>): { shardId: ShardId; owner: NodeId }[] =>
  SHARD_IDS.flatMap(shardId => {
    const owners = nodesWhere(global, node => heldShard(node.self, shardId) !== undefined)
    return owners[0] === undefined || owners.includes(ownerOnMap(self, shardId)) ? [] : { shardId, owner: owners[0] }
  })

// Surprises

// Bets

const createBets = ({ bets, actual }: DebriefText): { readonly [id: string]: Bet<ShardingTypes> } => ({
  arrived: {
    values: ({ disk: { outgoingMove } }) =>
      outgoingMove === null
        ? null
        : [NODE_IDS.indexOf(outgoingMove.to), outgoingMove.shard.shardId, outgoingMove.shard.epoch],
    isAboutPeer: true,
    question: ([seat, shardId = 0]) => bets.arrived(nodeAtSeat(seat), shardId),
    answers: bets.noYes,
    settle(global, _self, [seat, shardId = 0, oldEpoch = 0]) {
      const id = nodeAtSeat(seat)
      const recipient = findNode(global, id)
      const hasArrived = recipient !== undefined && highestEpochOwned(recipient.self, shardId) > oldEpoch
      return settleYesNoBet(hasArrived, hasArrived ? actual.heldBy(id) : actual.notArrived(id))
    },
  },
  line: {
    values: self => [NODE_IDS.indexOf(rankOfferRecipients(self)[0] ?? '')],
    isAboutPeer: true,
    question: ([seat]) => bets.queueLength(nodeAtSeat(seat)),
    answers: bets.queueLengthAnswers,
    settle(global, _self, [seat]) {
      const peer = findNode(global, nodeAtSeat(seat))
      const queueLength = peer === undefined ? 0 : queueLengthAt(peer)
      return {
        answerIndex: Math.min(2, Math.ceil(queueLength / 2)),
        actual: actual.queue(nodeAtSeat(seat), queueLength),
      }
    },
  },
  map: {
    values: () => [],
    question: () => bets.map,
    answers: bets.noYes,
    settle(global, self) {
      const [stale] = staleMapEntries(self, global)
      return stale === undefined
        ? settleYesNoBet(true, actual.mapCorrect)
        : settleYesNoBet(false, actual.mapStale(stale.shardId, ownerOnMap(self, stale.shardId), stale.owner))
    },
  },
})

// Bot log

/** Returns whether the node should have moved a shard at its last overload, and no message has arrived since. */
function hasIgnoredOverload(self: Self): boolean {
  const { overloadedAtMs } = self.memory
  return (
    overloadedAtMs !== null &&
    overloadedAtMs < self.clockMs &&
    self.inbox.every(({ atMs }) => atMs < overloadedAtMs) &&
    shouldMoveShard(self)
  )
}

function botLogLine(t: DebriefText['botLog'], self: Self, action: Action | null): BotLogLine | null {
  if (action === null)
    return hasIgnoredOverload(self) ? { text: t.keepAll(self.disk.shards.length), isClue: true } : null
  const outgoingId = self.disk.outgoingMove?.shard.shardId ?? 0
  switch (action.kind) {
    case 'move-shard':
      return { text: t.move(Number(action.shardId), action.to), isClue: false }
    case 'keep-serving':
      return { text: t.keepServing(outgoingId), isClue: true }
    case 'delete-copy':
    case 'delete-copy-early':
      return {
        text: t.deleteCopy(outgoingId, action.kind === 'delete-copy'),
        isClue: action.kind === 'delete-copy-early',
      }
    case 'install-shard':
    case 'ack-move': {
      const { shard } = messageOf(self, action.message).body
      return {
        text: t[action.kind](shard.shardId, shard.epoch, highestEpochOwned(self, shard.shardId)),
        isClue: action.kind === 'install-shard' && !hasNewEpoch(self, shard),
      }
    }
    default:
      return null
  }
}

export const createDebrief = (t: DebriefText): MissionDebrief<ShardingTypes> => ({
  bets: createBets(t),
  botLog: (self, action) => botLogLine(t.botLog, self, action),
})
