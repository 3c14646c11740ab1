import type { DebriefWords } from './words/hindsight-en.ts'
import type { Bet } from '../../sim/model/view/screen.ts'
import type { Heartbeat } from './types.ts'
import { NODE_IDS } from '../../sim/model/types.ts'
import { causeOf, suspecting } from './hindsight.ts'
import { nameAt, nodesWhere, yesIf } from '../from-above.ts'
import { silentMs, timing } from './state.ts'

/** What a student may bet on while nothing waits. */
export const betsIn = ({ bets, was }: DebriefWords): { readonly [id: string]: Bet<Heartbeat> } => ({
  silence: {
    isAboutPeer: true,
    values(self) {
      const [peer = ''] = self.peers.toSorted((a, b) => silentMs(self, b) - silentMs(self, a))
      const forMs = silentMs(self, peer)
      return forMs < timing(self, 'beatIntervalMs') + 2_000 ? null : [NODE_IDS.indexOf(peer), Math.floor(forMs / 1_000)]
    },
    question: ([seat, seconds = 0]) => bets.silence(nameAt(seat), seconds),
    answers: bets.causes,
    // The middle of the silence: its cause may be over, with the next heartbeat still on its way.
    offsetMs: ([, seconds = 0]) => -500 * seconds,
    settle(truth, { id }, [seat]) {
      const cause = causeOf(truth, nameAt(seat), id)
      return { answerIndex: cause === 'crashed' ? 0 : cause === 'cut' ? 2 : 1, actual: was[cause](nameAt(seat)) }
    },
  },
  suspected: {
    values: () => [],
    question: () => bets.suspected,
    answers: bets.noYes,
    settle(truth, { id }) {
      const peers = suspecting(truth, id)
      return yesIf(peers.length > 0, was.suspectedBy(peers))
    },
  },
  agreed: {
    values: () => [],
    question: () => bets.agreed,
    answers: bets.noYes,
    settle(truth, { id }) {
      const lists = truth.nodes.map(({ self }) => suspecting(truth, self.id))
      const others = nodesWhere(
        truth,
        ({ self, state }) => state === 'ok' && lists.some(list => list.includes(id) !== list.includes(self.id)),
      )
      return yesIf(others.length === 0, was.disagreed(others))
    },
  },
})
