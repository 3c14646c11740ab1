import type { DebriefWords } from './words/hindsight-en.ts'
import type { Action, Self } from './types.ts'
import type { DiaryLine } from '../../sim/model/shown/screen.ts'
import { clears, silentMs, suspects, timing } from './state.ts'
import { secondsText } from '../../i18n/format.ts'

/** What a bot notes of its own play. */
export const diaryIn =
  ({ diary }: DebriefWords) =>
  (self: Self, action: Action | null): DiaryLine | null => {
    const time = (peer: string): string => secondsText(silentMs(self, peer), 'whole')
    if (action?.kind === 'suspect')
      return {
        text: diary.suspect(action.peer, time(action.peer)),
        isClue: silentMs(self, action.peer) < timing(self, 'earnedMs'),
      }
    if (action?.kind === 'trust')
      return { text: diary.trust(self.inbox.find(({ n }) => n === action.letter)?.from ?? ''), isClue: false }
    if (action !== null) return null
    const unforgiven = self.inbox.findLast(message => clears(self, message) && self.clockMs - message.atMs < 3_000)
    if (unforgiven !== undefined) return { text: diary.grudge(unforgiven.from), isClue: true }
    const trustedFor = (ms: number): string | undefined =>
      self.peers.find(peer => !suspects(self, peer) && silentMs(self, peer) > ms)
    const overdue = trustedFor(timing(self, 'tuneMostMs') + 2_000)
    const peer = overdue ?? trustedFor(timing(self, 'beatIntervalMs') + 2_000)
    return peer === undefined ? null : { text: diary.wait(peer, time(peer)), isClue: overdue !== undefined }
  }
