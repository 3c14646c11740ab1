import { nameAt, yesIf } from '../../from-above.ts'
import type { Bet } from '../../../sim/model/view/screen.ts'
import { NODE_IDS } from '../../../sim/model/types.ts'
import { running } from '../state.ts'
import type { Lease } from '../types.ts'
import type { DebriefWords } from '../words/hindsight-en.ts'
import { believersIn, holderIn, keeperOf } from './truth.ts'

/** What a student may bet on while nothing waits: two questions at least for each role. */
export const betsIn = ({ bets, was }: DebriefWords): { readonly [id: string]: Bet<Lease> } => ({
  awake: {
    values(self) {
      const grant = running(self)
      return grant === null ? null : [NODE_IDS.indexOf(grant.node)]
    },
    isAboutPeer: true,
    question: ([seat]) => bets.awake(nameAt(seat)),
    answers: bets.noYes,
    settle({ nodes }, _self, [seat = 0]) {
      const state = nodes[seat]?.state ?? 'crashed'
      return yesIf(state === 'ok', was.state[state](nameAt(seat)))
    },
  },
  newer: {
    values: self => (self.role === 'file' ? [self.disk.fence] : null),
    question: ([token = 0]) => bets.newer(token),
    answers: bets.noYes,
    settle(truth, _self, [token = 0]) {
      const latest = keeperOf(truth, 'lock').disk.grant?.token ?? 0
      return yesIf(latest > token, was.latestToken(latest))
    },
  },
  taken: {
    values: self => (self.role === 'worker' && self.memory.held === null ? [] : null),
    question: () => bets.taken,
    answers: bets.noYes,
    settle: truth => yesIf(holderIn(truth) !== null, was.holder(holderIn(truth))),
  },
  believers: {
    values: () => [],
    question: () => bets.believers,
    answers: bets.howMany,
    settle(truth) {
      const { length } = believersIn(truth)
      return { answerIndex: Math.min(length, 2), actual: was.believers(length) }
    },
  },
})
