// Compares what a node knew with the true state of the cluster, for surprises and bets. Also writes the bot log.

import type { MissionDebrief } from '../../../sim/model/mission.ts'
import { NODE_IDS } from '../../../sim/model/types.ts'
import type { NodeId } from '../../../sim/model/types.ts'
import type { Bet, BotLogLine, GlobalState } from '../../../sim/model/view/screen.ts'
import { nodeAtSeat, reachableNodes, settleYesNoBet } from '../../kit/debrief.ts'
import { majority, messageOf } from '../../kit/protocol.ts'
import { conflictingVote } from '../../kit/raft.ts'
import type { DebriefText } from '../en.ts'
import { holdsLease, isVoteDelayed, knowsLeader } from '../protocol.ts'
import type { Action, ElectionTypes, Self } from '../state.ts'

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
    ? t.actual.leaderOfTerm(leader.id, leader.disk.term)
    : t.actual.leaderWithoutMajority(leader.id)
}

/** Returns the predictions that a student can make while there is nothing to handle. */
const createBets = (t: DebriefText): { readonly [id: string]: Bet<ElectionTypes> } => ({
  follows: {
    isAboutPeer: true,
    values: self => (knowsLeader(self) ? [NODE_IDS.indexOf(self.memory.leader?.id ?? '')] : null),
    question: ([seat]) => t.bets.nextLeader(nodeAtSeat(seat)),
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
    answers: t.bets.noYes,
    settle: global => settleYesNoBet(newestLeader(global) !== undefined, describeLeader(t, global)),
  },
  stands: {
    values: self => (self.memory.role === 'candidate' ? [] : null),
    question: () => t.bets.willWin,
    answers: t.bets.noYes,
    offsetMs: () => 15_000,
    settle: (global, { id }) => settleYesNoBet(newestLeader(global)?.id === id, describeLeader(t, global)),
  },
  leads: {
    values: self => (self.memory.role === 'leader' ? [] : null),
    question: () => t.bets.otherLeader,
    answers: t.bets.noYes,
    settle: (global, { id }) => settleYesNoBet(newestLeader(global, id) !== undefined, describeLeader(t, global, id)),
  },
  term: {
    values: self => [self.disk.term],
    question: ([term = 0]) => t.bets.higherTerm(term),
    answers: t.bets.noYes,
    settle({ nodes }, _self, [term = 0]) {
      const highest = Math.max(...nodes.map(({ self }) => self.disk.term))
      return settleYesNoBet(highest > term, t.actual.highestTerm(highest))
    },
  },
})

/**
 * Creates the function that explains a bot's action in the bot log. A line is a clue (`isClue`) if it reveals that the
 * bot follows one of the misconceptions.
 */
const createBotLog =
  (t: DebriefText) =>
  (self: Self, action: Action | null): BotLogLine | null => {
    const { disk, memory } = self
    if (action === null) {
      const highestSeenTerm = Math.max(0, ...Object.values(memory.lastMessage).map(({ term }) => term))
      return memory.role === 'leader' && highestSeenTerm > disk.term
        ? { text: t.botLog.ignoreHigherTerm(highestSeenTerm, disk.term), isClue: true }
        : null
    }
    switch (action.kind) {
      case 'become-leader':
        return {
          text: t.botLog.becomeLeader(memory.votes.length, self.peers.length + 1),
          isClue: memory.votes.length < majority(self),
        }
      case 'start-election':
        return { text: t.botLog.vote(self.id, disk.term + 1, action.durable), isClue: !action.durable }
      case 'grant-vote': {
        const message = messageOf(self, action.message)
        const earlierVote = conflictingVote(self, message)
        return earlierVote === null
          ? { text: t.botLog.vote(message.from, message.body.term, action.durable), isClue: !action.durable }
          : { text: t.botLog.voteAgain(message.from, disk.term, earlierVote), isClue: true }
      }
      case 'serve':
        return { text: t.botLog.serve(holdsLease(self)), isClue: !holdsLease(self) }
      case 'redirect':
        return { text: t.botLog.redirect(action.to), isClue: false }
      default:
        return null
    }
  }

export const createDebrief = (t: DebriefText): MissionDebrief<ElectionTypes> => ({
  bets: createBets(t),
  botLog: createBotLog(t),
})
