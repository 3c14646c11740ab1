// Compares what a node knew with the global state, for the students' predictions (bets) and the debrief after a round.
// Also writes the bot log, in which a bot explains its decisions.

import type { MissionDebrief } from '../../../sim/model/mission.ts'
import { NODE_IDS } from '../../../sim/model/types.ts'
import type { Bet, BotLogLine, GlobalState } from '../../../sim/model/view/screen.ts'
import { nodeAtSeat, reachableNodes, settleYesNoBet } from '../../kit/debrief.ts'
import type { DebriefText } from '../en.ts'
import {
  balanceOf,
  changedPeers,
  heldPostCount,
  isSilent,
  ledgerOf,
  localShare,
  shareOf,
  shortfall,
  unansweredPeers,
  unconfirmedPeers,
} from '../protocol.ts'
import type { Action, CapTypes, Ledgers, Request, Self } from '../state.ts'

/** Returns the latest version of every ledger, taken from its owner. */
export const trueLedgers = ({ nodes }: GlobalState<CapTypes>): Ledgers =>
  Object.fromEntries(nodes.map(({ self: { id, disk } }) => [id, ledgerOf(disk.ledgers, id)]))

export const trueBalance = (global: GlobalState<CapTypes>): number => balanceOf(trueLedgers(global))

/** Returns how many posts other nodes have accepted that this node has not received. */
const missingPostCount = ({ nodes }: GlobalState<CapTypes>, { disk }: Self): number =>
  nodes.reduce((sum, { self }) => sum + self.disk.posts.filter(({ node }) => node === self.id).length, 0) -
  disk.posts.length

const requestFor = (self: Self, action: Action): Request | undefined =>
  'request' in action ? self.requests.find(({ n }) => n === action.request) : undefined

/** Returns the index of the correct answer among "Less", "The same" and "More". */
const comparisonIndex = (actual: number, believed: number): number => Math.sign(actual - believed) + 1

/** A bet's values must not be negative, so a negative share or balance offers no bet. */
const createBets = ({ bets, actual }: DebriefText): { readonly [id: string]: Bet<CapTypes> } => ({
  part: {
    values(self) {
      const peer = self.peers.find(id => isSilent(self, id) && shareOf(self.disk.ledgers, id) >= 0)
      return peer === undefined ? null : [NODE_IDS.indexOf(peer), shareOf(self.disk.ledgers, peer)]
    },
    isAboutPeer: true,
    question: ([seat, share = 0]) => bets.share(nodeAtSeat(seat), share),
    answers: bets.lessOrMore,
    settle(global, _self, [seat, believed = 0]) {
      const share = shareOf(trueLedgers(global), nodeAtSeat(seat))
      return { answerIndex: comparisonIndex(share, believed), actual: actual.share(nodeAtSeat(seat), share) }
    },
  },
  balance: {
    values: ({ disk }) => (balanceOf(disk.ledgers) < 0 ? null : [balanceOf(disk.ledgers)]),
    question: ([balance = 0]) => bets.balance(balance),
    answers: bets.lessOrMore,
    settle: (global, _self, [believed = 0]) => ({
      answerIndex: comparisonIndex(trueBalance(global), believed),
      actual: actual.balance(trueBalance(global)),
    }),
  },
  posts: {
    values: () => [],
    question: () => bets.posts,
    answers: bets.noYes,
    settle(global, self) {
      const count = missingPostCount(global, self)
      return settleYesNoBet(count > 0, actual.missingPosts(count))
    },
  },
  reach: {
    values: () => [],
    question: () => bets.reach,
    answers: bets.noYes,
    settle(global, { id }) {
      const count = reachableNodes(global, id).length
      return settleYesNoBet(count === global.nodes.length, actual.reachable(count, global.nodes.length))
    },
  },
})

function botLog(self: Self, action: Action | null, t: DebriefText['botLog']): BotLogLine | null {
  if (action === null) {
    const hasStoppedGossiping = self.clockMs - self.memory.gossipSentAtMs > 3 * self.timings.gossipIntervalMs
    return hasStoppedGossiping ? { text: t.noGossip, isClue: true } : null
  }
  if (action.kind === 'lend' || action.kind === 'lend-without-debit')
    return { text: t[action.kind], isClue: action.kind === 'lend-without-debit' }
  const request = requestFor(self, action)
  if (request === undefined) return null
  const { operation } = request
  const answered = self.peers.length - unansweredPeers(self, request).length
  switch (action.kind) {
    case 'pay':
      return operation.kind === 'withdraw'
        ? { text: t.pay(localShare(self), operation.amount), isClue: shortfall(self, request) > 0 }
        : null
    case 'reply-consistent':
      return {
        text: t.replyConsistent(answered, self.peers.length, changedPeers(self, request).length),
        isClue: unconfirmedPeers(self, request).length > 0,
      }
    case 'reply-marked':
      return { text: t.replyMarked(answered, self.peers.length), isClue: false }
    case 'hold-back':
    case 'show-all':
      return heldPostCount(self) === 0 ? null : { text: t[action.kind], isClue: action.kind === 'show-all' }
    case 'refuse':
      return operation.kind === 'post' ? { text: t.refusePost, isClue: true } : null
    default:
      return null
  }
}

export const createDebrief = (t: DebriefText): MissionDebrief<CapTypes> => ({
  bets: createBets(t),
  botLog: (self, action) => botLog(self, action, t.botLog),
})
