import type { DebriefWords } from './words/hindsight-en.ts'
import type { Action, Self } from './types.ts'
import type { BotLogLine } from '../../sim/model/view/screen.ts'
import { clears, silentMs, suspects, timing } from './state.ts'
import { formatSecondsWithUnit } from '../../i18n/format.ts'

/** What a bot notes of its own play. */
export const botLogIn =
  ({ botLog }: DebriefWords) =>
  (self: Self, action: Action | null): BotLogLine | null => {
    const time = (peer: string): string => formatSecondsWithUnit(silentMs(self, peer), 'whole')
    if (action?.kind === 'suspect')
      return {
        text: botLog.suspect(action.peer, time(action.peer)),
        isClue: silentMs(self, action.peer) < timing(self, 'earnedMs'),
      }
    if (action?.kind === 'trust')
      return { text: botLog.trust(self.inbox.find(({ n }) => n === action.letter)?.from ?? ''), isClue: false }
    if (action !== null) return null
    const unforgiven = self.inbox.findLast(message => clears(self, message) && self.clockMs - message.atMs < 3_000)
    if (unforgiven !== undefined) return { text: botLog.grudge(unforgiven.from), isClue: true }
    const trustedFor = (ms: number): string | undefined =>
      self.peers.find(peer => !suspects(self, peer) && silentMs(self, peer) > ms)
    const overdue = trustedFor(timing(self, 'tuneMostMs') + 2_000)
    const peer = overdue ?? trustedFor(timing(self, 'beatIntervalMs') + 2_000)
    return peer === undefined ? null : { text: botLog.wait(peer, time(peer)), isClue: overdue !== undefined }
  }
