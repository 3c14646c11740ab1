// Compares what a node knew with the true state of the cluster: surprises, bets, and the bot log.

import type { MissionDebrief } from '../../../sim/model/mission.ts'
import type { Bet, BotLogLine } from '../../../sim/model/view/screen.ts'
import { nodesWhere, reachableNodes, settleYesNoBet } from '../../kit/debrief.ts'
import { majority } from '../../kit/protocol.ts'
import type { QuorumStoreText } from '../en.ts'
import {
  activeRequests,
  findActiveRequest,
  localValue,
  newestResponse,
  preconditions,
  replicaCount,
  upToDateCount,
} from '../protocol.ts'
import { currentEpoch, keysInEpoch } from '../state.ts'
import type { Action, Key, QuorumStoreTypes, Self } from '../state.ts'

type DebriefText = QuorumStoreText['debrief']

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

const createBets = ({ bets, actual }: DebriefText): { readonly [id: string]: Bet<QuorumStoreTypes> } => ({
  reach: {
    values(self) {
      const [oldest] = activeRequests(self)
      if (oldest === undefined) return null
      const { readQuorum, writeQuorum } = oldest.request.operation
      return [oldest.coordination.phase === 'query' ? readQuorum : writeQuorum]
    },
    question: ([quorumSize = 0]) => bets.canReachQuorum(quorumSize),
    answers: bets.noYes,
    settle(global, { id }, [quorumSize = 0]) {
      const count = reachableNodes(global, id).length
      return settleYesNoBet(count >= quorumSize, actual.reachable(count, global.nodes.length))
    },
  },
  newer: {
    values: hotKeyVersion,
    question: ([epoch, counter = 0]) => bets.newerExists(hotKey(epoch), counter),
    answers: bets.noYes,
    settle({ nodes }, _self, [epoch, counter = 0]) {
      const highest = Math.max(...nodes.map(({ self }) => counterOf(self, hotKey(epoch))))
      return settleYesNoBet(highest > counter, actual.highestVersion(highest))
    },
  },
  disks: {
    values(self) {
      const [epoch, counter] = hotKeyVersion(self)
      return counter === 0 ? null : [epoch, counter]
    },
    question: ([epoch, counter = 0]) => bets.howManyReplicas(hotKey(epoch), counter),
    answers: bets.howManyAnswers,
    settle(global, self, [epoch, counter = 0]) {
      const count = nodesWhere(global, node => counterOf(node.self, hotKey(epoch)) >= counter).length
      return {
        answerIndex: count === global.nodes.length ? 2 : count >= majority(self) ? 1 : 0,
        actual: actual.replicatedOn(count, global.nodes.length, counter),
      }
    },
  },
})

function botLogLine(t: DebriefText['botLog'], self: Self, action: Action): BotLogLine | null {
  if (action.kind === 'ack') return { text: t.ack(action.durable), isClue: !action.durable }
  const active = 'request' in action ? findActiveRequest(self, action.request) : undefined
  if (active === undefined) return null
  switch (action.kind) {
    case 'store':
      return { text: t.store(newestResponse(active.coordination).version[0]), isClue: false }
    case 'store-with-timestamp':
      return { text: t.storeWithTimestamp(self.clockMs), isClue: true }
    case 'reply-value':
      return {
        text: t.replyValue(upToDateCount(active.coordination), replicaCount(self)),
        isClue: !preconditions['reply-value'](active),
      }
    default:
      return null
  }
}

export const createDebrief = (t: DebriefText): MissionDebrief<QuorumStoreTypes> => ({
  bets: createBets(t),
  botLog: (self, action) => (action === null ? null : botLogLine(t.botLog, self, action)),
})
