import type { BotLogLine } from '../../../sim/model/view/screen.ts'
import { isSound } from '../allows.ts'
import type { Action, Self } from '../types.ts'
import type { DebriefWords } from '../words/hindsight-en.ts'
import { deedOf } from './deed.ts'

/** What a bot notes of its own play. */
export const botLogIn =
  ({ botLog }: DebriefWords) =>
  (self: Self, action: Action | null): BotLogLine | null => {
    const deed = action === null ? null : deedOf(self, action)
    if (action === null || deed === null) return null
    const isInMemory = 'durable' in action && !action.durable
    return {
      text: isInMemory ? `${botLog.note(deed)} ${botLog.inMemory}` : botLog.note(deed),
      isClue: isInMemory || !isSound(self, action),
    }
  }
