// Remembers how far a student has got in their latest debriefs. A debrief starts anew after a reload and after each
// question of the instructor, and must neither repeat its first screen nor hide an answer again.

import { inputsOf } from '#shared/recording/format.ts'
import type { Recording } from '#shared/recording/format.ts'
import { getTabItem, setTabItem } from '../../storage/tab-storage.ts'

/** The cluster's screen, or the answer of the first review. */
type Milestone = 'seen-cluster' | 'seen-answer'

/** A student who was moved has a recording for each of their clusters. */
const RECORDINGS_MAX = 4

/** Stands in for the tab's storage where that is blocked. */
const seenInPage = new Map<Milestone, string[]>()

/** A solo round has no id. The times of its inputs tell it from another attempt with the same seed. */
function fingerprintOf(recording: Recording): string {
  const { missionId, seed, round } = recording.header
  return [missionId, seed, round, inputsOf(recording).reduce((sum, { atMs }) => sum + atMs, 0)].join()
}

const listSeen = (milestone: Milestone): string[] =>
  seenInPage.get(milestone) ?? getTabItem(milestone)?.split(' ') ?? []

/** Returns whether this tab has passed a milestone in a round's debrief. */
export const hasSeen = (milestone: Milestone, recording: Recording): boolean =>
  listSeen(milestone).includes(fingerprintOf(recording))

/** Records that this tab has passed a milestone in a round's debrief. */
export function markSeen(milestone: Milestone, recording: Recording): void {
  const seen = [...new Set([fingerprintOf(recording), ...listSeen(milestone)])].slice(0, RECORDINGS_MAX)
  seenInPage.set(milestone, seen)
  setTabItem(milestone, seen.join(' '))
}
