import type { DebriefWords } from './words/hindsight-en.ts'
import type { Action, Self } from './types.ts'
import type { BotLogLine } from '../../sim/model/view/screen.ts'
import { knownHolders, newest, next, under } from './state.ts'

/** What a bot notes of its own play. */
export const botLogIn =
  ({ botLog }: DebriefWords) =>
  (self: Self, action: Action | null): BotLogLine | null => {
    if (action === null) return null
    if (action.kind === 'ack') return { text: botLog.ack(action.durable), isClue: !action.durable }
    const found = 'request' in action ? under(self).find(({ request }) => request.n === action.request) : undefined
    if (found === undefined) return null
    switch (action.kind) {
      case 'store':
        return { text: botLog.store(newest(found.one).version[0]), isClue: false }
      case 'store-by-clock':
        return { text: botLog.byClock(self.clockMs), isClue: true }
      case 'reply-value':
        return {
          text: botLog.read(knownHolders(found.one), self.peers.length + 1),
          isClue: !next['reply-value'](found),
        }
      default:
        return null
    }
  }
