// Remembers how far a student has got in their latest debrief. The debrief starts anew after a reload and after each
// question of the instructor, and must then neither repeat the recap nor hide the answer again.

import { inputsOf } from '#shared/recording/format.ts'
import type { Recording } from '#shared/recording/format.ts'
import { getTabItem, setTabItem } from '../../link/storage/tab-storage.ts'

type Part = 'recap' | 'answer'

/** Stands in for the tab's storage where that is blocked. */
const seenInPage = new Map<Part, string>()

/** A solo round has no id. The times of its inputs tell it from another attempt with the same seed. */
function fingerprintOf(recording: Recording): string {
  const { missionId, seed, round } = recording.header
  return [missionId, seed, round, inputsOf(recording).reduce((sum, { atMs }) => sum + atMs, 0)].join()
}

/** Returns whether this tab has shown a part of a round's debrief. */
export const hasSeen = (part: Part, recording: Recording): boolean =>
  (seenInPage.get(part) ?? getTabItem(`seen-${part}`)) === fingerprintOf(recording)

/** Records that this tab has shown a part of a round's debrief. */
export function markSeen(part: Part, recording: Recording): void {
  const fingerprint = fingerprintOf(recording)
  seenInPage.set(part, fingerprint)
  setTabItem(`seen-${part}`, fingerprint)
}
