// Compares what a node knew with the true state of the cluster: bets, and the bot log.

import type { MissionDebrief } from '../../../sim/model/mission.ts'
import type { Bet, BotLogLine, GlobalState } from '../../../sim/model/view/screen.ts'
import { reachableNodes, settleYesNoBet } from '../../kit/debrief.ts'
import { masterTimestamp, middleOf, uncertaintyOf } from '../clock.ts'
import type { Interval, Timestamp } from '../clock.ts'
import type { TrueTimeText } from '../en.ts'
import { findTask, intervalNow, isSafeSource, mayCommit, readableVersion, timestampFrom } from '../queries.ts'
import { isMaster, mastersAmong, nodesOf } from '../state.ts'
import type { Action, Self, TrueTimeTypes } from '../state.ts'

type DebriefText = TrueTimeText['debrief']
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

const createBets = ({ bets, actual }: DebriefText): { readonly [id: string]: Bet<TrueTimeTypes> } => ({
  widest: {
    values: fromInterval(uncertaintyOf),
    question: ([uncertainty = 0]) => bets.isAnyLessCertain(uncertainty),
    answers: bets.noYes,
    settle(truth, _self, [uncertainty = 0]) {
      const highest = Math.max(0, ...intervalsOf(truth).map(({ interval }) => (interval ? uncertaintyOf(interval) : 0)))
      return settleYesNoBet(highest > uncertainty, actual.highestUncertainty(highest))
    },
  },
  middle: {
    values: fromInterval(middleOf),
    question: ([middle = 0]) => bets.hasReached(middle),
    answers: bets.noYes,
    settle: (truth, _self, [middle = 0]) =>
      settleYesNoBet(trueTimeOf(truth) >= middle, actual.trueTime(trueTimeOf(truth))),
  },
  masters: {
    values: () => [],
    question: () => bets.canReachMaster,
    answers: bets.noYes,
    settle(truth, self) {
      const reachable = reachableNodes(truth, self.id)
      const count = mastersAmong(nodesOf(self)).filter(master => reachable.includes(master)).length
      return settleYesNoBet(count > 0, actual.reachableMasters(count))
    },
  },
})

function botLogLine(self: Self, action: Action, t: DebriefText['botLog']): BotLogLine | null {
  const task = findTask(self, action)
  if (action.kind === 'assign' && task?.step === 'assign')
    return {
      text: t.assign(task.interval.latest, self.disk.lastUsed, timestampFrom(self, task, action.source)),
      isClue: !isSafeSource(self, task, action.source),
    }
  if (action.kind === 'commit' && task?.step === 'commit')
    return { text: t.commit(intervalNow(self)?.earliest ?? 0, task.timestamp), isClue: !mayCommit(self, task) }
  if (!('value' in action) || task?.step !== 'answer') return null
  const version = readableVersion(self, task.timestamp)
  const describe = version === undefined ? t.answerDuringWait : t.answer
  return { text: describe(task.timestamp, action.value), isClue: version?.value !== action.value }
}

export const createDebrief = (t: DebriefText): MissionDebrief<TrueTimeTypes> => ({
  bets: createBets(t),
  botLog: (self, action) => (action === null ? null : botLogLine(self, action, t.botLog)),
})
