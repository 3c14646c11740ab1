import type { Bet } from '../../../sim/model/view/screen.ts'
import { NODE_IDS } from '../../../sim/model/types.ts'
import { inReach, nameAt, yesIf } from '../../from-above.ts'
import { balanceOf, partOf } from '../account.ts'
import { isSilent } from '../state.ts'
import type { Cap } from '../types.ts'
import type { DebriefWords } from '../words/hindsight-en.ts'
import { postsLacked, trueBalance, trueLists } from './truth.ts'

/** The place of the answer among less, the same and more. */
const compared = (real: number, believed: number): number => Math.sign(real - believed) + 1

/** What a student may bet on while nothing waits. A bet carries no number below zero. */
export const betsIn = ({ bets, was }: DebriefWords): { readonly [id: string]: Bet<Cap> } => ({
  part: {
    values(self) {
      const peer = self.peers.find(one => isSilent(self, one) && partOf(self.disk.lists, one) >= 0)
      return peer === undefined ? null : [NODE_IDS.indexOf(peer), partOf(self.disk.lists, peer)]
    },
    isAboutPeer: true,
    question: ([seat, part = 0]) => bets.part(nameAt(seat), part),
    answers: bets.lessOrMore,
    settle(truth, _self, [seat, believed = 0]) {
      const part = partOf(trueLists(truth), nameAt(seat))
      return { answerIndex: compared(part, believed), actual: was.part(nameAt(seat), part) }
    },
  },
  balance: {
    values: ({ disk }) => (balanceOf(disk.lists) < 0 ? null : [balanceOf(disk.lists)]),
    question: ([balance = 0]) => bets.balance(balance),
    answers: bets.lessOrMore,
    settle: (truth, _self, [believed = 0]) => ({
      answerIndex: compared(trueBalance(truth), believed),
      actual: was.balance(trueBalance(truth)),
    }),
  },
  posts: {
    values: () => [],
    question: () => bets.posts,
    answers: bets.noYes,
    settle: (truth, self) => yesIf(postsLacked(truth, self) > 0, was.posts(postsLacked(truth, self))),
  },
  reach: {
    values: () => [],
    question: () => bets.reach,
    answers: bets.noYes,
    settle(truth, { id }) {
      const count = inReach(truth, id).length
      return yesIf(count === truth.nodes.length, was.reach(count, truth.nodes.length))
    },
  },
})
