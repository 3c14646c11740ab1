import type { BotLogLine } from '../../../sim/model/view/screen.ts'
import { ownPart } from '../account.ts'
import { heldCount } from '../chat.ts'
import { timeOf, unanswered } from '../state.ts'
import { lackOf } from '../steps.ts'
import type { Action, Self } from '../types.ts'
import type { DebriefWords } from '../words/hindsight-en.ts'

/** What a bot notes of its own play. */
export const botLogIn =
  ({ botLog }: DebriefWords) =>
  (self: Self, action: Action | null): BotLogLine | null => {
    if (action === null)
      return self.clockMs - self.memory.toldAtMs > 3 * timeOf(self, 'newsMs')
        ? { text: botLog.mute, isClue: true }
        : null
    if (action.kind === 'lend' || action.kind === 'lend-and-keep')
      return { text: botLog[action.kind], isClue: action.kind === 'lend-and-keep' }
    const request = 'request' in action ? self.requests.find(({ n }) => n === action.request) : undefined
    if (request === undefined) return null
    const { operation } = request
    const told = self.peers.length - unanswered(self, request).length
    switch (action.kind) {
      case 'pay':
        return operation.kind === 'withdraw'
          ? { text: botLog.pay(ownPart(self), operation.amount), isClue: lackOf(self, request) > 0 }
          : null
      case 'say-sure':
        return { text: botLog.sure(told, self.peers.length), isClue: told < self.peers.length }
      case 'say-so-far':
        return { text: botLog.soFar(told, self.peers.length), isClue: false }
      case 'hold-back':
      case 'show-all':
        return heldCount(self) === 0 ? null : { text: botLog[action.kind], isClue: action.kind === 'show-all' }
      case 'refuse':
        return operation.kind === 'post' ? { text: botLog.noPost, isClue: true } : null
      default:
        return null
    }
  }
