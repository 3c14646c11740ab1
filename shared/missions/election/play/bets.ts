// Compares what a node knew with the true state of the cluster, to settle the bets.

import type { DebriefText } from '#text/missions/election'
import { NODE_IDS } from '../../../sim/model/types.ts'
import type { NodeId } from '../../../sim/model/types.ts'
import type { GlobalState } from '../../../sim/model/view/screen.ts'
import { nodeAtSeat, reachableNodes, settleYesNoBet } from '../../kit/play.ts'
import type { BetDefinitions } from '../../kit/play.ts'
import { majority } from '../../kit/protocol.ts'
import { isVoteDelayed, knowsLeader } from '../protocol.ts'
import type { ElectionTypes, Self } from '../state.ts'

/** Returns the leader with the highest term, ignoring crashed nodes and the node `except`. */
const newestLeader = ({ nodes }: GlobalState<ElectionTypes>, except?: NodeId): Self | undefined =>
  nodes
    .filter(({ self, state }) => state !== 'crashed' && self.id !== except && self.memory.role === 'leader')
    .map(({ self }) => self)
    .toSorted((a, b) => b.disk.term - a.disk.term)[0]

/** Returns whether `leader` is running and can reach a majority. */
const reachesMajority = (global: GlobalState<ElectionTypes>, leader: Self | undefined): boolean =>
  global.nodes.some(
    ({ self, state }) => self === leader && state === 'ok' && reachableNodes(global, self.id).length >= majority(self),
  )

function describeLeader(t: DebriefText, global: GlobalState<ElectionTypes>, except?: NodeId): string {
  const leader = newestLeader(global, except)
  if (leader === undefined) return except === undefined ? t.actual.noLeader : t.actual.noOtherLeader
  return reachesMajority(global, leader)
    ? t.actual.leaderOfTerm({ node: leader.id, term: leader.disk.term })
    : t.actual.leaderWithoutMajority({ node: leader.id })
}

/** Returns the predictions that a student can make while there is nothing to handle. */
export const createBets = (t: DebriefText): BetDefinitions<ElectionTypes> => ({
  follows: {
    isAboutPeer: true,
    values: self => (knowsLeader(self) ? [NODE_IDS.indexOf(self.memory.leader?.id ?? '')] : null),
    question: ([seat]) => t.bets.nextLeader({ leader: nodeAtSeat(seat) }),
    answers: t.bets.nextLeaderAnswers,
    offsetMs: () => 30_000,
    settle(global, _self, [seat]) {
      const leader = newestLeader(global)
      return {
        answerIndex: !reachesMajority(global, leader) ? 2 : leader?.id === nodeAtSeat(seat) ? 0 : 1,
        actual: describeLeader(t, global),
      }
    },
  },
  leaderless: {
    values: self => (self.memory.role === 'follower' && !knowsLeader(self) && !isVoteDelayed(self) ? [] : null),
    question: () => t.bets.anyLeader,
    settle: global => settleYesNoBet(newestLeader(global) !== undefined, describeLeader(t, global)),
  },
  stands: {
    values: self => (self.memory.role === 'candidate' ? [] : null),
    question: () => t.bets.willWin,
    offsetMs: () => 15_000,
    settle: (global, { id }) => settleYesNoBet(newestLeader(global)?.id === id, describeLeader(t, global)),
  },
  leads: {
    values: self => (self.memory.role === 'leader' ? [] : null),
    question: () => t.bets.otherLeader,
    settle: (global, { id }) => settleYesNoBet(newestLeader(global, id) !== undefined, describeLeader(t, global, id)),
  },
  term: {
    values: self => [self.disk.term],
    question: ([term = 0]) => t.bets.higherTerm({ term }),
    settle({ nodes }, _self, [term = 0]) {
      const highest = Math.max(...nodes.map(({ self }) => self.disk.term))
      return settleYesNoBet(highest > term, t.actual.highestTerm({ term: highest }))
    },
  },
})
