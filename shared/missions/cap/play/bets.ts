// Compares what a node knew with the global state, for the students' predictions (bets) and the debrief after a round.

import type { DebriefText } from '#text/missions/cap'
import { NODE_IDS } from '../../../sim/model/types.ts'
import type { GlobalState } from '../../../sim/model/view/screen.ts'
import { nodeAtSeat, reachableNodes, settleYesNoBet } from '../../kit/play.ts'
import type { BetDefinitions } from '../../kit/play.ts'
import { isSilent } from '../protocol.ts'
import { balanceOf, ledgerOf, shareOf } from '../state.ts'
import type { CapTypes, Ledgers, Self } from '../state.ts'

/** Returns the latest version of every ledger, taken from its owner. */
export const trueLedgers = ({ nodes }: GlobalState<CapTypes>): Ledgers =>
  Object.fromEntries(nodes.map(({ self: { id, disk } }) => [id, ledgerOf(disk.ledgers, id)]))

export const trueBalance = (global: GlobalState<CapTypes>): number => balanceOf(trueLedgers(global))

/** Returns how many posts other nodes have accepted that this node has not received. */
const missingPostCount = ({ nodes }: GlobalState<CapTypes>, { disk }: Self): number =>
  nodes.reduce((sum, { self }) => sum + self.disk.posts.filter(({ node }) => node === self.id).length, 0) -
  disk.posts.length

/** Returns the index of the correct answer among "Less", "The same" and "More". */
const comparisonIndex = (actual: number, believed: number): number => Math.sign(actual - believed) + 1

/** A bet's values must not be negative, so a negative share or balance offers no bet. */
export const createBets = ({ bets, actual }: DebriefText): BetDefinitions<CapTypes> => ({
  part: {
    values(self) {
      const peer = self.peers.find(id => isSilent(self, id) && shareOf(self.disk.ledgers, id) >= 0)
      return peer === undefined ? null : [NODE_IDS.indexOf(peer), shareOf(self.disk.ledgers, peer)]
    },
    isAboutPeer: true,
    question: ([seat, share = 0]) => bets.share({ peer: nodeAtSeat(seat), share }),
    answers: bets.lessOrMore,
    settle(global, _self, [seat, believed = 0]) {
      const share = shareOf(trueLedgers(global), nodeAtSeat(seat))
      return { answerIndex: comparisonIndex(share, believed), actual: actual.share({ peer: nodeAtSeat(seat), share }) }
    },
  },
  balance: {
    values: ({ disk }) => (balanceOf(disk.ledgers) < 0 ? null : [balanceOf(disk.ledgers)]),
    question: ([balance = 0]) => bets.balance({ balance }),
    answers: bets.lessOrMore,
    settle: (global, _self, [believed = 0]) => ({
      answerIndex: comparisonIndex(trueBalance(global), believed),
      actual: actual.balance({ balance: trueBalance(global) }),
    }),
  },
  posts: {
    question: () => bets.posts,
    settle(global, self) {
      const count = missingPostCount(global, self)
      return settleYesNoBet(count > 0, actual.missingPosts({ count }))
    },
  },
  reach: {
    question: () => bets.reach,
    settle(global, { id }) {
      const count = reachableNodes(global, id).length
      return settleYesNoBet(count === global.nodes.length, actual.reachable({ count, nodes: global.nodes.length }))
    },
  },
})
