// Remembers that a student has seen the answer in their latest debrief. The debrief starts anew after a reload and
// after each question of the instructor, and must not hide the answer again.

import { inputsOf } from '#shared/recording/format.ts'
import type { Recording } from '#shared/recording/format.ts'
import { getTabItem, setTabItem } from '../../link/storage/tab-storage.ts'

/** Stands in for the tab's storage where that is blocked. */
let seenInPage: string | undefined

/** A solo round has no id. The times of its inputs tell it from another attempt with the same seed. */
function fingerprintOf(recording: Recording): string {
  const { missionId, seed, round } = recording.header
  return [missionId, seed, round, inputsOf(recording).reduce((sum, { atMs }) => sum + atMs, 0)].join()
}

/** Returns whether this tab has shown the answer in a round's debrief. */
export const hasSeenAnswer = (recording: Recording): boolean =>
  (seenInPage ?? getTabItem('seen-answer')) === fingerprintOf(recording)

/** Records that this tab has shown the answer in a round's debrief. */
export function markAnswerSeen(recording: Recording): void {
  seenInPage = fingerprintOf(recording)
  setTabItem('seen-answer', seenInPage)
}
