import type { DebriefWords } from './words/hindsight-en.ts'
import type { Bet } from '../../sim/model/view/screen.ts'
import type { Election } from './types.ts'
import { NODE_IDS } from '../../sim/model/types.ts'
import { knowsLeader } from './rules.ts'
import { governs, leaderOf, whoLed } from './hindsight.ts'
import { mustWait } from './state.ts'
import { nameAt, yesIf } from '../from-above.ts'

/** What a student may bet on while nothing waits. */
export const betsIn = ({ bets, was }: DebriefWords): { readonly [id: string]: Bet<Election> } => ({
  follows: {
    isAboutPeer: true,
    values: self => (knowsLeader(self) ? [NODE_IDS.indexOf(self.memory.leader?.id ?? '')] : null),
    question: ([seat]) => bets.follows(nameAt(seat)),
    answers: bets.who,
    offsetMs: () => 30_000,
    settle(truth, _self, [seat]) {
      const leader = leaderOf(truth)
      return {
        answerIndex: !governs(truth, leader) ? 2 : leader?.id === nameAt(seat) ? 0 : 1,
        actual: whoLed(was, truth),
      }
    },
  },
  leaderless: {
    values: self => (self.memory.role === 'follower' && !knowsLeader(self) && !mustWait(self) ? [] : null),
    question: () => bets.leaderless,
    answers: bets.noYes,
    settle: truth => yesIf(leaderOf(truth) !== undefined, whoLed(was, truth)),
  },
  stands: {
    values: self => (self.memory.role === 'candidate' ? [] : null),
    question: () => bets.stands,
    answers: bets.noYes,
    offsetMs: () => 15_000,
    settle: (truth, { id }) => yesIf(leaderOf(truth)?.id === id, whoLed(was, truth)),
  },
  leads: {
    values: self => (self.memory.role === 'leader' ? [] : null),
    question: () => bets.leads,
    answers: bets.noYes,
    settle: (truth, { id }) => yesIf(leaderOf(truth, id) !== undefined, whoLed(was, truth, id)),
  },
  term: {
    values: self => [self.disk.term],
    question: ([term = 0]) => bets.term(term),
    answers: bets.noYes,
    settle({ nodes }, _self, [term = 0]) {
      const highest = Math.max(...nodes.map(({ self }) => self.disk.term))
      return yesIf(highest > term, was.highest(highest))
    },
  },
})
