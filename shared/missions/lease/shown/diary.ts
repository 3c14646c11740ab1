import { formatSecondsWithUnit } from '../../../i18n/format.ts'
import type { BotLogLine } from '../../../sim/model/view/screen.ts'
import { isSound } from '../allows.ts'
import { endOf, leftMs, messageOf, running } from '../state.ts'
import type { Action, Self, Start } from '../types.ts'
import type { DebriefWords } from '../words/hindsight-en.ts'

/** From when a worker counts, as it notes with an ask or a write: it has the lock too seldom to be found by less. */
function startIn({ memory: { held, ended } }: Self, { kind }: Action): Start | null {
  return kind === 'ask' || kind === 'write' ? ((held ?? ended)?.start ?? null) : null
}

function noteOf(self: Self, action: Action, say: DebriefWords['botLog']): string | null {
  const start = startIn(self, action)
  const counted = start === null ? '' : ` ${say.counts[start]}`
  switch (action.kind) {
    case 'ask':
      return `${say.does.ask}${counted}`
    case 'take':
      return `${say.mine} ${say.counts[action.start]}`
    case 'begin':
    case 'write':
    case 'release': {
      const time = formatSecondsWithUnit(Math.abs(leftMs(self)), 'whole')
      return `${leftMs(self) > 0 ? say.left(time) : say.over(time)}${counted} ${say.does[action.kind]}`
    }
    case 'grant':
    case 'next':
    case 'queue': {
      const grant = running(self)
      const seen =
        grant === null ? say.free : say.held(grant.node, formatSecondsWithUnit(endOf(grant) - self.clockMs, 'left'))
      return `${seen} ${say.does[action.kind]}`
    }
    case 'accept':
    case 'refuse': {
      const call = messageOf(
        self.inbox.find(({ n }) => n === action.letter),
        'read',
        'write',
      )
      return call === undefined ? null : `${say.comes(call.body.token, self.disk.fence)} ${say.does[action.kind]}`
    }
    default:
      return null
  }
}

/** What a bot notes of its own play. */
export const botLogIn =
  ({ botLog }: DebriefWords) =>
  (self: Self, action: Action | null): BotLogLine | null => {
    const text = action === null ? null : noteOf(self, action, botLog)
    if (action === null || text === null) return null
    return { text, isClue: !isSound(self, action) || (startIn(self, action) ?? 'ask') !== 'ask' }
  }
