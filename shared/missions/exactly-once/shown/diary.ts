import { formatSecondsWithUnit } from '../../../i18n/format.ts'
import type { BotLogLine } from '../../../sim/model/view/screen.ts'
import { isSound } from '../allows.ts'
import { purchaseOf, twinOf, waiting } from '../state.ts'
import type { Action, Self } from '../types.ts'
import type { DebriefWords } from '../words/hindsight-en.ts'

function noteOf(self: Self, action: Action, say: DebriefWords['botLog']): string | null {
  const [atDesk] = self.memory.line
  if (action.kind === 'take' || action.kind === 'busy')
    return waiting(self) === 0 ? null : say[action.kind](waiting(self))
  if (action.kind === 'book' || action.kind === 'repeat')
    return atDesk === undefined ? null : say[action.kind](atDesk.key, twinOf(self, atDesk)?.key ?? null)
  if (!('request' in action)) return null
  const request = self.requests.find(({ n }) => n === action.request)
  const tries = self.memory.tries[action.request]
  if (request === undefined) return null
  const purchase = purchaseOf(request.operation)
  const heard =
    tries === undefined
      ? say.comes(purchase)
      : tries.booked === null
        ? say.waited(purchase, formatSecondsWithUnit(self.clockMs - tries.sinceMs, 'whole'))
        : say.heard(purchase)
  return `${heard} ${say.does[action.kind]}`
}

/** What a bot notes of its own play. */
export const botLogIn =
  ({ botLog }: DebriefWords) =>
  (self: Self, action: Action | null): BotLogLine | null => {
    const text = action === null ? null : noteOf(self, action, botLog)
    return action === null || text === null ? null : { text, isClue: !isSound(self, action) }
  }
