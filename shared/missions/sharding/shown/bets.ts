import type { Bet } from '../../../sim/model/view/screen.ts'
import { NODE_IDS } from '../../../sim/model/types.ts'
import { nameAt, yesIf } from '../../from-above.ts'
import { needy } from '../load.ts'
import { ownerOf, takenOf } from '../state.ts'
import type { Sharding } from '../types.ts'
import type { DebriefWords } from '../words/hindsight-en.ts'
import { misplaced, nodeNamed, waitingAt } from './hindsight.ts'

/** What a student may bet on while nothing waits. */
export const betsIn = ({ bets, was }: DebriefWords): { readonly [id: string]: Bet<Sharding> } => ({
  arrived: {
    values: ({ disk: { leaving } }) =>
      leaving === null ? null : [NODE_IDS.indexOf(leaving.to), leaving.shard.range, leaving.shard.epoch],
    isAboutPeer: true,
    question: ([seat, range = 0]) => bets.arrived(nameAt(seat), range),
    answers: bets.noYes,
    settle(truth, _self, [seat, range = 0, epoch = 0]) {
      const peer = nodeNamed(truth, nameAt(seat))
      const hasIt = peer !== undefined && takenOf(peer.self, range) > epoch
      return yesIf(hasIt, (hasIt ? was.heldBy : was.notYet)(nameAt(seat)))
    },
  },
  line: {
    values: self => [NODE_IDS.indexOf(needy(self)[0] ?? '')],
    isAboutPeer: true,
    question: ([seat]) => bets.line(nameAt(seat)),
    answers: bets.howMany,
    settle(truth, _self, [seat]) {
      const peer = nodeNamed(truth, nameAt(seat))
      const waiting = peer === undefined ? 0 : waitingAt(peer)
      return { answerIndex: Math.min(2, Math.ceil(waiting / 2)), actual: was.line(nameAt(seat), waiting) }
    },
  },
  map: {
    values: () => [],
    question: () => bets.map,
    answers: bets.noYes,
    settle(truth, self) {
      const [stale] = misplaced(self, truth)
      return stale === undefined
        ? yesIf(true, was.mapRight)
        : yesIf(false, was.moved(stale.range, ownerOf(self, stale.range), stale.holder))
    },
  },
})
