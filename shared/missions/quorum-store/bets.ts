import type { DebriefWords } from './words/hindsight-en.ts'
import type { Bet } from '../../sim/model/view/screen.ts'
import type { QuorumStore, Self } from './types.ts'
import { counterOf } from './hindsight.ts'
import { inReach, yesIf } from '../from-above.ts'
import { keysOf } from './types.ts'
import { majorityOf, under } from './state.ts'

/** The key for which most customers ask. */
const busyKey = (epoch = 1): string => keysOf({ timings: { epoch } })[0]
const ownCopy = (self: Self): [epoch: number, version: number] => [
  self.timings['epoch'] ?? 1,
  counterOf(self, keysOf(self)[0]),
]

/** What a student may bet on while nothing waits. */
export const betsIn = ({ bets, was }: DebriefWords): { readonly [id: string]: Bet<QuorumStore> } => ({
  reach: {
    values(self) {
      const [first] = under(self)
      return first === undefined ? null : [first.request.operation[first.one.phase === 'query' ? 'read' : 'write']]
    },
    question: ([needed = 0]) => bets.reach(needed),
    answers: bets.noYes,
    settle(truth, { id }, [needed = 0]) {
      const count = inReach(truth, id).length
      return yesIf(count >= needed, was.reach(count, truth.nodes.length))
    },
  },
  newer: {
    values: ownCopy,
    question: ([epoch, version = 0]) => bets.newer(busyKey(epoch), version),
    answers: bets.noYes,
    settle({ nodes }, _self, [epoch, version = 0]) {
      const highest = Math.max(...nodes.map(({ self }) => counterOf(self, busyKey(epoch))))
      return yesIf(highest > version, was.highest(highest))
    },
  },
  disks: {
    values: self => (ownCopy(self)[1] === 0 ? null : ownCopy(self)),
    question: ([epoch, version = 0]) => bets.disks(busyKey(epoch), version),
    answers: bets.howMany,
    settle({ nodes }, _self, [epoch, version = 0]) {
      const count = nodes.filter(({ self }) => counterOf(self, busyKey(epoch)) >= version).length
      return {
        answerIndex: count === nodes.length ? 2 : count >= majorityOf(nodes.length) ? 1 : 0,
        actual: was.disks(count, nodes.length),
      }
    },
  },
})
