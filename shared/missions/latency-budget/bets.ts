import { nameAt, yesIf } from '../from-above.ts'
import type { Bet } from '../../sim/model/view/screen.ts'
import { NODE_IDS } from '../../sim/model/types.ts'
import { closedForMs } from './desk.ts'
import { runningOf } from './hindsight.ts'
import { debtsOf } from './pages.ts'
import type { LatencyBudget } from './types.ts'
import type { DebriefWords } from './words/hindsight-en.ts'

/** A line of so many is called long. */
const LONG_LINE = 3

/** What a student may bet on while nothing waits. */
export const betsIn = ({ bets, was }: DebriefWords): { readonly [id: string]: Bet<LatencyBudget> } => ({
  closed: {
    isAboutPeer: true,
    // The peer that has owed a part for longest, or else the one that has been silent for longest.
    values(self) {
      const heardAtMs = (peer: string): number => self.memory.heardAtMs[peer] ?? 0
      const peer = debtsOf(self)[0]?.peer ?? self.peers.toSorted((a, b) => heardAtMs(a) - heardAtMs(b))[0]
      return peer === undefined ? null : [NODE_IDS.indexOf(peer)]
    },
    question: ([seat]) => bets.closed(nameAt(seat)),
    answers: bets.noYes,
    settle(truth, _self, [seat]) {
      const id = nameAt(seat)
      const peer = runningOf(truth).find(one => one.id === id)
      if (peer === undefined) return yesIf(true, was.down(id))
      return yesIf(
        closedForMs(peer) > 0,
        closedForMs(peer) > 0 ? was.closed(id) : was.open(id, peer.memory.line.length),
      )
    },
  },
  line: {
    values: () => [],
    question: () => bets.line(LONG_LINE),
    answers: bets.noYes,
    settle(truth, { id }) {
      const longest = Math.max(0, ...runningOf(truth).map(peer => (peer.id === id ? 0 : peer.memory.line.length)))
      return yesIf(longest >= LONG_LINE, was.longest(longest))
    },
  },
})
