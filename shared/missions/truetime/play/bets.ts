// Compares what a node knew with the true state of the cluster, as bets.

import type { DebriefText } from '#text/missions/truetime'
import type { GlobalState } from '../../../sim/model/view/screen.ts'
import { reachableNodes, settleYesNoBet } from '../../kit/play.ts'
import type { BetDefinitions } from '../../kit/play.ts'
import { masterTimestamp, middleOf, uncertaintyOf } from '../clock.ts'
import type { Interval, Timestamp } from '../clock.ts'
import { intervalNow } from '../queries.ts'
import { isMaster, mastersAmong, nodesOf } from '../state.ts'
import type { Self, TrueTimeTypes } from '../state.ts'

type Truth = GlobalState<TrueTimeTypes>

/** Returns true time, which is the time of the time masters. */
export const trueTimeOf = ({ nodes }: Truth): Timestamp => masterTimestamp(nodes.at(-1)?.self.clockMs ?? 0)

/** Returns the interval of each owner. It is null for one that has crashed, or has no bounds yet. */
export const intervalsOf = ({ nodes }: Truth): { self: Self; interval: Interval | null }[] =>
  nodes
    .filter(({ self }) => !isMaster(self))
    .map(({ self, state }) => ({ self, interval: state === 'crashed' ? null : intervalNow(self) }))

/** Returns a bet's value for a node that has an interval. */
const fromInterval = (valueOf: (interval: Interval) => number) => (self: Self) => {
  const interval = intervalNow(self)
  return interval && [valueOf(interval)]
}

export const createBets = ({ bets, actual }: DebriefText): BetDefinitions<TrueTimeTypes> => ({
  widest: {
    values: fromInterval(uncertaintyOf),
    question: ([uncertainty = 0]) => bets.isAnyLessCertain({ seconds: uncertainty }),
    settle(truth, _self, [uncertainty = 0]) {
      const highest = Math.max(0, ...intervalsOf(truth).map(({ interval }) => (interval ? uncertaintyOf(interval) : 0)))
      return settleYesNoBet(highest > uncertainty, actual.highestUncertainty({ seconds: highest }))
    },
  },
  middle: {
    values: fromInterval(middleOf),
    question: ([middle = 0]) => bets.hasReached({ middle }),
    settle: (truth, _self, [middle = 0]) =>
      settleYesNoBet(trueTimeOf(truth) >= middle, actual.trueTime({ timestamp: trueTimeOf(truth) })),
  },
  masters: {
    question: () => bets.canReachMaster,
    settle(truth, self) {
      const reachable = reachableNodes(truth, self.id)
      const count = mastersAmong(nodesOf(self)).filter(master => reachable.includes(master)).length
      return settleYesNoBet(count > 0, actual.reachableMasters({ count }))
    },
  },
})
