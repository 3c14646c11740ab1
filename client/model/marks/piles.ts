import { isSheetId } from '#shared/lesson/sheets/ids.ts'
import type { SheetId } from '#shared/lesson/sheets/ids.ts'
import { itemKey, gradingStatusOf } from '#shared/wire/work.ts'
import type { SubmittedPiece, WorkItem } from '#shared/wire/work.ts'

/** All submissions for one assigned worksheet, ordered by first submission, so that new ones are always appended. */
export interface Pile {
  key: string
  item: WorkItem
  sheet: SheetId
  pieces: readonly SubmittedPiece[]
}

/** Returns whether the submission is ungraded or was resubmitted. */
export const waits = (piece: SubmittedPiece): boolean => gradingStatusOf(piece) !== 'marked'

/** Groups worksheet submissions into queues, oldest first. */
export function pilesOf(all: readonly SubmittedPiece[]): Pile[] {
  const piles = new Map<string, Pile>()
  for (const piece of all.toSorted((a, b) => a.submission.firstAtMs - b.submission.firstAtMs)) {
    const { item } = piece
    const key = itemKey(item)
    if (item.kind === 'sheet' && isSheetId(item.name))
      piles.set(key, { key, item, sheet: item.name, pieces: [...(piles.get(key)?.pieces ?? []), piece] })
  }
  return [...piles.values()]
}

/** Returns the next submission that needs grading after this student's, wrapping around. Null starts from the first. */
export function nextWaiting(pieces: readonly SubmittedPiece[], after: string | null): SubmittedPiece | null {
  const at = pieces.findIndex(({ student }) => student === after)
  return [...pieces.slice(at + 1), ...pieces.slice(0, Math.max(0, at))].find(waits) ?? null
}
