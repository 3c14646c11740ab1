import type { DebriefWords } from './words/hindsight-en.ts'
import type { Bet } from '../../sim/model/view/screen.ts'
import type { LogicalClocks, Self } from './types.ts'
import type { NodeId } from '../../sim/model/types.ts'
import { applied, entryOf, isReady, seatOf } from './state.ts'
import { nameAt, yesIf } from '../from-above.ts'
import { opIn } from './actions.ts'

const has = ({ disk }: Self, maker: NodeId, nth = 0): boolean =>
  disk.log.some(one => one.node === maker && one.nth === nth)

/** What a student may bet on while nothing waits. */
export const betsIn = ({ bets, was }: DebriefWords): { readonly [id: string]: Bet<LogicalClocks> } => ({
  held: {
    isAboutPeer: true,
    values(self) {
      const entry = self.inbox
        .flatMap(message => opIn(message) ?? [])
        .find(one => entryOf(self, one.name) === undefined && !isReady(self, one))
      return entry === undefined ? null : [seatOf(entry.node), entry.nth]
    },
    question: ([seat]) => bets.held(nameAt(seat)),
    answers: bets.noYes,
    offsetMs: () => 10_000,
    settle(_truth, self, [seat, nth]) {
      const isThere = has(self, nameAt(seat), nth)
      return yesIf(isThere, isThere ? was.there : was.notThere)
    },
  },
  spread: {
    values(self) {
      const last = entryOf(self, self.disk.outbox.at(-1)?.name ?? '')
      return last !== undefined && last.nth === applied(self)[seatOf(self.id)] ? [last.nth] : null
    },
    question: () => bets.spread,
    answers: bets.noYes,
    settle({ nodes }, { id }, [nth]) {
      const count = nodes.filter(({ self }) => has(self, id, nth)).length
      return yesIf(count === nodes.length, was.books(count, nodes.length))
    },
  },
  more: {
    values: self => [self.disk.log.length],
    question: ([count = 0]) => bets.more(count),
    answers: bets.noYes,
    settle({ nodes }, _self, [count = 0]) {
      const longest = Math.max(...nodes.map(({ self }) => self.disk.log.length))
      return yesIf(longest > count, was.longest(longest))
    },
  },
})
