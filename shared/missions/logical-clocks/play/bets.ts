import type { DebriefText } from '#text/missions/logical-clocks'
import type { NodeId } from '../../../sim/model/types.ts'
import { nodeAtSeat, settleYesNoBet } from '../../kit/play.ts'
import type { BetDefinitions } from '../../kit/play.ts'
import { appliedCounts, findEntry, isDeliverable, isNewOperation, seatOf } from '../protocol.ts'
import type { LogicalClocksTypes, Self } from '../state.ts'

/** A bet stores only numbers, so it identifies an operation by its origin's seat and its sequence number. */
const hasOperation = ({ disk }: Self, origin: NodeId, seq = 0): boolean =>
  disk.log.some(entry => entry.origin === origin && entry.seq === seq)

export const createBets = ({ bets, actual }: DebriefText): BetDefinitions<LogicalClocksTypes> => ({
  held: {
    isAboutPeer: true,
    values(self) {
      const heldBack = self.inbox
        .filter(message => isNewOperation(self, message))
        .find(({ body }) => !isDeliverable(self, body.entry))?.body.entry
      return heldBack === undefined ? null : [seatOf(heldBack.origin), heldBack.seq]
    },
    question: ([seat]) => bets.held({ node: nodeAtSeat(seat) }),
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
    settle({ nodes }, { id }, [seq]) {
      const count = nodes.filter(({ self }) => hasOperation(self, id, seq)).length
      return settleYesNoBet(count === nodes.length, actual.replicas({ count, nodes: nodes.length }))
    },
  },
  more: {
    values: self => [self.disk.log.length],
    question: ([count = 0]) => bets.more({ count }),
    settle({ nodes }, _self, [count = 0]) {
      const longest = Math.max(...nodes.map(({ self }) => self.disk.log.length))
      return settleYesNoBet(longest > count, actual.longestLog({ count: longest }))
    },
  },
})
