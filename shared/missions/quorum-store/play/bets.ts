// The questions about the true state of the cluster on which an idle student can bet.

import type { DebriefText } from '#text/missions/quorum-store'
import { nodesWhere, reachableNodes, settleYesNoBet } from '../../kit/play.ts'
import type { BetDefinitions } from '../../kit/play.ts'
import { majority } from '../../kit/protocol.ts'
import { activeRequests, localValue } from '../protocol.ts'
import { currentEpoch, keysInEpoch } from '../state.ts'
import type { Key, QuorumStoreTypes, Self } from '../state.ts'

/** Returns the counter of a node's version of a key, which the screens call the version. */
const counterOf = (self: Self, key: Key): number => localValue(self, key).version[0]

const hotKey = (epoch = 1): Key => keysInEpoch(epoch)[0]

/**
 * Identifies the node's version of the hot key, the one that clients use most. The values of a bet must be numbers, so
 * the key is represented by its epoch (see `keysInEpoch`).
 */
function hotKeyVersion(self: Self): [epoch: number, counter: number] {
  const epoch = currentEpoch(self.timings)
  return [epoch, counterOf(self, hotKey(epoch))]
}

export const createBets = ({ bets, actual }: DebriefText): BetDefinitions<QuorumStoreTypes> => ({
  reach: {
    values(self) {
      const [oldest] = activeRequests(self)
      if (oldest === undefined) return null
      const { readQuorum, writeQuorum } = oldest.request.operation
      return [oldest.coordination.phase === 'query' ? readQuorum : writeQuorum]
    },
    question: ([quorumSize = 0]) => bets.canReachQuorum({ needed: quorumSize }),
    settle(global, { id }, [quorumSize = 0]) {
      const count = reachableNodes(global, id).length
      return settleYesNoBet(count >= quorumSize, actual.reachable({ count, nodes: global.nodes.length }))
    },
  },
  newer: {
    values: hotKeyVersion,
    question: ([epoch, counter = 0]) => bets.newerExists({ key: hotKey(epoch), version: counter }),
    settle({ nodes }, _self, [epoch, counter = 0]) {
      const highest = Math.max(...nodes.map(({ self }) => counterOf(self, hotKey(epoch))))
      return settleYesNoBet(highest > counter, actual.highestVersion({ version: highest }))
    },
  },
  disks: {
    values(self) {
      const [epoch, counter] = hotKeyVersion(self)
      return counter === 0 ? null : [epoch, counter]
    },
    question: ([epoch, counter = 0]) => bets.howManyReplicas({ version: counter, key: hotKey(epoch) }),
    answers: bets.howManyAnswers,
    settle(global, self, [epoch, counter = 0]) {
      const count = nodesWhere(global, node => counterOf(node.self, hotKey(epoch)) >= counter).length
      return {
        answerIndex: count === global.nodes.length ? 2 : count >= majority(self) ? 1 : 0,
        actual: actual.replicatedOn({ count, nodes: global.nodes.length, version: counter }),
      }
    },
  },
})
