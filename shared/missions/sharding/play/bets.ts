// The bets, which compare what a node knew with the true state of the cluster.

import type { DebriefText } from '#text/missions/sharding'
import { NODE_IDS } from '../../../sim/model/types.ts'
import type { NodeId } from '../../../sim/model/types.ts'
import type { GlobalNodeState, GlobalState } from '../../../sim/model/view/screen.ts'
import { findNode, nodeAtSeat, nodesWhere, settleYesNoBet } from '../../kit/play.ts'
import type { BetDefinitions } from '../../kit/play.ts'
import { queueOf, rankOfferRecipients } from '../protocol.ts'
import { SHARD_IDS, heldShard, highestEpochOwned, ownerOnMap } from '../state.ts'
import type { Self, ShardId, ShardingTypes } from '../state.ts'

const queueLengthAt = ({ self, state }: GlobalNodeState<ShardingTypes>): number =>
  state === 'crashed' ? 0 : queueOf(self).length

/** Returns the shards for which the node's map is wrong, with their true owners. Omits shards that have no owner. */
const staleMapEntries = (self: Self, global: GlobalState<ShardingTypes>): { shardId: ShardId; owner: NodeId }[] =>
  SHARD_IDS.flatMap(shardId => {
    const owners = nodesWhere(global, node => heldShard(node.self, shardId) !== undefined)
    return owners[0] === undefined || owners.includes(ownerOnMap(self, shardId)) ? [] : { shardId, owner: owners[0] }
  })

export const createBets = ({ bets, actual }: DebriefText): BetDefinitions<ShardingTypes> => ({
  arrived: {
    values: ({ disk: { outgoingMove }, memory }) =>
      outgoingMove === null || memory.moveAckedAtMs !== null
        ? null
        : [NODE_IDS.indexOf(outgoingMove.to), outgoingMove.shard.shardId, outgoingMove.shard.epoch],
    isAboutPeer: true,
    question: ([seat, shardId = 0]) => bets.arrived({ peer: nodeAtSeat(seat), shard: shardId }),
    settle(global, _self, [seat, shardId = 0, oldEpoch = 0]) {
      const id = nodeAtSeat(seat)
      const recipient = findNode(global, id)
      const hasArrived = recipient !== undefined && highestEpochOwned(recipient.self, shardId) > oldEpoch
      return settleYesNoBet(hasArrived, hasArrived ? actual.heldBy({ node: id }) : actual.notArrived({ node: id }))
    },
  },
  line: {
    values: self => [NODE_IDS.indexOf(rankOfferRecipients(self)[0] ?? '')],
    isAboutPeer: true,
    question: ([seat]) => bets.queueLength({ peer: nodeAtSeat(seat) }),
    answers: bets.queueLengthAnswers,
    settle(global, _self, [seat]) {
      const peer = findNode(global, nodeAtSeat(seat))
      const queueLength = peer === undefined ? 0 : queueLengthAt(peer)
      return {
        answerIndex: Math.min(2, Math.ceil(queueLength / 2)),
        actual: actual.queue({ node: nodeAtSeat(seat), count: queueLength }),
      }
    },
  },
  map: {
    question: () => bets.map,
    settle(global, self) {
      const [stale] = staleMapEntries(self, global)
      return stale === undefined
        ? settleYesNoBet(true, actual.mapCorrect)
        : settleYesNoBet(
            false,
            actual.mapStale({ shard: stale.shardId, ownerOnMap: ownerOnMap(self, stale.shardId), owner: stale.owner }),
          )
    },
  },
})
