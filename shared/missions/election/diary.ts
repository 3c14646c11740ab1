import type { DebriefWords } from './words/hindsight-en.ts'
import type { Action, Self } from './types.ts'
import type { BotLogLine } from '../../sim/model/view/screen.ts'
import { majority, otherVote } from '../voting/ballots.ts'
import { holdsLease } from './state.ts'
import { messageOf } from '../usual/in-hand.ts'

/** What a bot notes of its own play. */
export const botLogIn =
  ({ botLog }: DebriefWords) =>
  (self: Self, action: Action | null): BotLogLine | null => {
    const { disk, memory } = self
    if (action === null) {
      const heard = Math.max(0, ...Object.values(memory.heard).map(({ term }) => term))
      return memory.role === 'leader' && heard > disk.term
        ? { text: botLog.deaf(heard, disk.term), isClue: true }
        : null
    }
    switch (action.kind) {
      case 'lead':
        return {
          text: botLog.lead(memory.votes.length, self.peers.length + 1),
          isClue: memory.votes.length < majority(self),
        }
      case 'stand':
        return { text: botLog.vote(self.id, disk.term + 1, action.durable), isClue: !action.durable }
      case 'grant': {
        const message = messageOf(self, action.letter)
        const before = otherVote(self, message)
        return before === null
          ? { text: botLog.vote(message.from, message.body.term, action.durable), isClue: !action.durable }
          : { text: botLog.voteAgain(message.from, disk.term, before), isClue: true }
      }
      case 'serve':
        return { text: botLog.stamp(holdsLease(self)), isClue: !holdsLease(self) }
      case 'redirect':
        return { text: botLog.redirect(action.to), isClue: false }
      default:
        return null
    }
  }
