import { secondsText } from '../../../i18n/format.ts'
import type { DiaryLine } from '../../../sim/model/shown/screen.ts'
import { isSound } from '../allows.ts'
import { endOf, leftMs, letterOf, running } from '../state.ts'
import type { Action, Self } from '../types.ts'
import type { HindsightWords } from '../words/hindsight-en.ts'

function noteOf(self: Self, action: Action, say: HindsightWords['diary']): string | null {
  switch (action.kind) {
    case 'take':
      return say.counts[action.start]
    case 'begin':
    case 'write':
    case 'release': {
      const time = secondsText(Math.abs(leftMs(self)), 'whole')
      return `${leftMs(self) > 0 ? say.left(time) : say.over(time)} ${say.does[action.kind]}`
    }
    case 'grant':
    case 'next':
    case 'queue': {
      const grant = running(self),
        seen = grant === null ? say.free : say.held(grant.node, secondsText(endOf(grant) - self.clockMs, 'left'))
      return `${seen} ${say.does[action.kind]}`
    }
    case 'accept':
    case 'refuse': {
      const call = letterOf(
        self.inbox.find(({ n }) => n === action.letter),
        'read',
        'write',
      )
      return call === undefined ? null : `${say.comes(call.message.token, self.disk.fence)} ${say.does[action.kind]}`
    }
    default:
      return null
  }
}

/** What a bot notes of its own play. */
export const diaryIn =
  ({ diary }: HindsightWords) =>
  (self: Self, action: Action | null): DiaryLine | null => {
    const text = action === null ? null : noteOf(self, action, diary)
    return action === null || text === null ? null : { text, isClue: !isSound(self, action) }
  }
