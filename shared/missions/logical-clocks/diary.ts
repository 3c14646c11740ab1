import type { DebriefWords } from './words/hindsight-en.ts'
import type { Action, Self } from './types.ts'
import type { BotLogLine } from '../../sim/model/view/screen.ts'
import { inOrderOf } from './hindsight.ts'
import { isReady, nextStamp, pairOf } from './state.ts'
import { rightAnswer } from './actions.ts'
import { messageOf } from '../usual/in-hand.ts'
import { formatLogicalTimestamp } from '../../sim/model/fields.ts'

/** What a bot notes of its own play. */
export const botLogIn =
  ({ botLog }: DebriefWords) =>
  (self: Self, action: Action | null): BotLogLine | null => {
    if (action?.kind === 'apply') {
      const { body } = messageOf(self, action.letter)
      const [clock = 0] = action.stamp
      if (body.kind !== 'op') return null
      const { name, stamp } = body.entry
      return isReady(self, body.entry)
        ? { text: botLog.apply(self.disk.stamp[0], stamp[0], clock), isClue: clock !== nextStamp(self, stamp)[0] }
        : { text: botLog.early(name), isClue: true }
    }
    const pair = pairOf(self)
    if (action?.kind !== 'answer' || pair === null) return null
    const [first, second] = inOrderOf(pair, action.relation)
    return {
      text: botLog[action.relation === 'concurrent' ? 'concurrent' : 'before'](
        formatLogicalTimestamp(first.stamp),
        formatLogicalTimestamp(second.stamp),
      ),
      isClue: action.relation !== rightAnswer(self),
    }
  }
