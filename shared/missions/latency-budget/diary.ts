import { formatSecondsWithUnit } from '../../i18n/format.ts'
import type { BotLogLine } from '../../sim/model/view/screen.ts'
import { isFull } from './desk.ts'
import { lateOf, missingOf, requestOf, waitedMs } from './pages.ts'
import { isOverdue } from './rules.ts'
import { PARTS } from './types.ts'
import type { Action, Request, Self } from './types.ts'
import type { DebriefWords } from './words/hindsight-en.ts'

/** Good rules have acted on what was due so long ago, even at a slow node. */
const NOTICED_MS = 6_000

/** What a bot notes of its own play. */
export const botLogIn =
  ({ botLog }: DebriefWords) =>
  (self: Self, action: Action | null): BotLogLine | null => {
    const waited = (request: Request): string => formatSecondsWithUnit(waitedMs(self, request), 'whole')
    const { length } = self.memory.line
    if (action === null) {
      const then = { ...self, clockMs: self.clockMs - NOTICED_MS }
      const late = self.requests.find(request => isOverdue(then, request) || lateOf(then, request).length > 0)
      return late === undefined ? null : { text: botLog.waits(waited(late)), isClue: true }
    }
    if (action.kind === 'take') return isFull(self) ? { text: botLog.takes(length), isClue: true } : null
    if (action.kind === 'busy') return { text: botLog.busy(length), isClue: false }
    const request = 'request' in action ? requestOf(self, action.request) : undefined
    if (request === undefined) return null
    const count = PARTS.length - missingOf(self, request).length
    switch (action.kind) {
      case 'ask':
        return { text: botLog.asks(PARTS.length), isClue: false }
      case 'ask-both':
        return { text: botLog.asks(2 * PARTS.length), isClue: true }
      case 'hedge':
        return { text: botLog.hedges(waited(request)), isClue: false }
      case 'whole':
        return { text: botLog.whole(count), isClue: count < PARTS.length }
      case 'degrade':
        return { text: botLog.degrades(waited(request)), isClue: false }
      default:
        return null
    }
  }
