import { formatLogicalTimestamp } from '../../../sim/model/fields.ts'
import type { MissionDebrief } from '../../../sim/model/mission.ts'
import type { NodeId } from '../../../sim/model/types.ts'
import type { Bet, BotLogLine } from '../../../sim/model/view/screen.ts'
import { nodeAtSeat, settleYesNoBet } from '../../kit/debrief.ts'
import { messageOf } from '../../kit/protocol.ts'
import type { DebriefText } from '../en.ts'
import {
  appliedCounts,
  findEntry,
  isDeliverable,
  isNewOperation,
  nextTimestamp,
  pairToCompare,
  relationByVectors,
  seatOf,
} from '../protocol.ts'
import { lamportClock } from '../state.ts'
import type { Action, Entry, LogicalClocksTypes, CausalRelation, Self } from '../state.ts'

/** Orders a pair so that the operation that `relation` calls earlier comes first. */
const earlierFirst = ([first, second]: [Entry, Entry], relation: CausalRelation): [Entry, Entry] =>
  relation === 'after' ? [second, first] : [first, second]

/** A bet stores only numbers, so it identifies an operation by its origin's seat and its sequence number. */
const hasOperation = ({ disk }: Self, origin: NodeId, seq = 0): boolean =>
  disk.log.some(entry => entry.origin === origin && entry.seq === seq)

const createBets = ({ bets, actual }: DebriefText): { readonly [id: string]: Bet<LogicalClocksTypes> } => ({
  held: {
    isAboutPeer: true,
    values(self) {
      const heldBack = self.inbox
        .filter(message => isNewOperation(self, message))
        .find(({ body }) => !isDeliverable(self, body.entry))?.body.entry
      return heldBack === undefined ? null : [seatOf(heldBack.origin), heldBack.seq]
    },
    question: ([seat]) => bets.held(nodeAtSeat(seat)),
    answers: bets.noYes,
    offsetMs: () => 10_000,
    settle(_global, self, [seat, seq]) {
      const isApplied = hasOperation(self, nodeAtSeat(seat), seq)
      return settleYesNoBet(isApplied, isApplied ? actual.applied : actual.notApplied)
    },
  },
  spread: {
    values(self) {
      const latest = findEntry(self, self.disk.outbox.at(-1)?.id ?? '')
      return latest !== undefined && latest.seq === appliedCounts(self)[seatOf(self.id)] ? [latest.seq] : null
    },
    question: () => bets.spread,
    answers: bets.noYes,
    settle({ nodes }, { id }, [seq]) {
      const count = nodes.filter(({ self }) => hasOperation(self, id, seq)).length
      return settleYesNoBet(count === nodes.length, actual.replicas(count, nodes.length))
    },
  },
  more: {
    values: self => [self.disk.log.length],
    question: ([count = 0]) => bets.more(count),
    answers: bets.noYes,
    settle({ nodes }, _self, [count = 0]) {
      const longest = Math.max(...nodes.map(({ self }) => self.disk.log.length))
      return settleYesNoBet(longest > count, actual.longestLog(longest))
    },
  },
})

function botLogLine({ botLog: t }: DebriefText, self: Self, action: Action | null): BotLogLine | null {
  if (action?.kind === 'apply') {
    const { entry } = messageOf(self, action.message).body
    if (!isDeliverable(self, entry)) return { text: t.applyEarly(entry.id), isClue: true }
    const clock = lamportClock(action.timestamp)
    return {
      text: t.apply(lamportClock(self.disk.timestamp), lamportClock(entry.timestamp), clock),
      isClue: clock !== lamportClock(nextTimestamp(self, entry.timestamp)),
    }
  }
  const pair = pairToCompare(self)
  if (action?.kind !== 'answer' || pair === null) return null
  const [first, second] = earlierFirst(pair, action.relation)
  const describe = action.relation === 'concurrent' ? t.concurrent : t.before
  return {
    text: describe(formatLogicalTimestamp(first.timestamp), formatLogicalTimestamp(second.timestamp)),
    isClue: action.relation !== relationByVectors(pair),
  }
}

export const createDebrief = (t: DebriefText): MissionDebrief<LogicalClocksTypes> => ({
  bets: createBets(t),
  botLog: (self, action) => botLogLine(t, self, action),
})
