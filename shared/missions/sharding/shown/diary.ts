import type { BotLogLine } from '../../../sim/model/view/screen.ts'
import { rangeInHand } from '../actions/giving.ts'
import { isMessage } from '../../usual/in-hand.ts'
import { shouldGive } from '../rules.ts'
import { isNew, takenOf } from '../state.ts'
import type { Action, Self } from '../types.ts'
import type { DebriefWords } from '../words/hindsight-en.ts'

/** Whether the desk was crowded a moment ago, nothing new was heard since, and still no range was given away. */
function hasKeptAll(self: Self): boolean {
  const { crowdedAtMs } = self.memory
  return (
    crowdedAtMs !== null &&
    crowdedAtMs < self.clockMs &&
    self.inbox.every(({ atMs }) => atMs < crowdedAtMs) &&
    shouldGive(self)
  )
}

/** What a bot notes of its own play. */
export const botLogIn =
  ({ botLog }: DebriefWords) =>
  (self: Self, action: Action | null): BotLogLine | null => {
    const leaves = self.disk.leaving?.shard.range ?? 0
    if (action === null) return hasKeptAll(self) ? { text: botLog.keeps(self.disk.held.length), isClue: true } : null
    switch (action.kind) {
      case 'give':
        return { text: botLog.give(rangeInHand(self) ?? 0, action.to), isClue: false }
      case 'serve-on':
        return { text: botLog.serveOn(leaves), isClue: true }
      case 'forget':
      case 'forget-early':
        return { text: botLog.forget(leaves, action.kind === 'forget'), isClue: action.kind === 'forget-early' }
      case 'take':
      case 'confirm': {
        const message = self.inbox.find(({ n }) => n === action.letter)
        if (!isMessage(message, 'move')) return null
        const { shard } = message.body
        return {
          text: botLog[action.kind](shard.range, shard.epoch, takenOf(self, shard.range)),
          isClue: action.kind === 'take' && !isNew(self, shard),
        }
      }
      default:
        return null
    }
  }
