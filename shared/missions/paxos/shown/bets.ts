import { nodesWhere, yesIf } from '../../from-above.ts'
import type { Bet } from '../../../sim/model/view/screen.ts'
import { majorityOf } from '../state.ts'
import type { Paxos } from '../types.ts'
import type { DebriefWords } from '../words/hindsight-en.ts'
import { highestPromise, holders } from './truth.ts'

/** What a student may bet on while nothing waits: what other disks hold of the latest flight, and who proposes. */
export const betsIn = ({ bets, was }: DebriefWords): { readonly [id: string]: Bet<Paxos> } => ({
  accepted: {
    values: ({ disk: { slots } }) => (slots.length === 0 ? null : slots.slice(-1).map(({ flight }) => flight)),
    question: ([flight = 0]) => bets.accepted(flight),
    answers: bets.howMany,
    settle(truth, self, [flight = 0]) {
      const nodes = holders(truth, flight)
      return {
        answerIndex: nodes.length === 0 ? 0 : nodes.length < majorityOf(self) ? 1 : 2,
        actual: was.anyGate(nodes),
      }
    },
  },
  higher: {
    values({ disk }) {
      const last = disk.slots.at(-1)
      return last === undefined ? null : [last.flight, last.promised]
    },
    question: ([flight = 0, promised = 0]) => bets.higher(flight, promised),
    answers: bets.noYes,
    settle(truth, _self, [flight = 0, promised = 0]) {
      const highest = highestPromise(truth, flight)
      return yesIf(highest > promised, was.highest(highest))
    },
  },
  customers: {
    values: () => [],
    question: () => bets.clients,
    answers: bets.noYes,
    settle(truth, { id }) {
      const nodes = nodesWhere(
        truth,
        ({ self, state }) => state !== 'crashed' && self.id !== id && self.requests.length > 0,
      )
      return yesIf(nodes.length > 0, was.clientsAt(nodes))
    },
  },
})
