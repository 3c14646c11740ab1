import { isSheetId } from '#shared/lesson/sheets/ids.ts'
import type { SheetId } from '#shared/lesson/sheets/ids.ts'
import { groupBy } from '#shared/util/group-by.ts'
import { itemKey, gradingStatusOf } from '#shared/wire/work.ts'
import type { SubmittedPiece, WorkItem } from '#shared/wire/work.ts'

/** All submissions for one assigned worksheet, ordered by first submission. */
export interface GradingQueue {
  key: string
  item: WorkItem
  sheet: SheetId
  submissions: readonly SubmittedPiece[]
}

/** Returns whether the submission is ungraded or was resubmitted. */
export const needsGrading = (submission: SubmittedPiece): boolean => gradingStatusOf(submission) !== 'marked'

/** Groups worksheet submissions into queues, oldest first. */
export function buildGradingQueues(all: readonly SubmittedPiece[]): GradingQueue[] {
  const sorted = all.toSorted((a, b) => a.submission.firstAtMs - b.submission.firstAtMs)
  return [...groupBy(sorted, ({ item }) => itemKey(item))].flatMap(([key, submissions]) => {
    const item = submissions[0]?.item
    return item?.kind === 'sheet' && isSheetId(item.name) ? { key, item, sheet: item.name, submissions } : []
  })
}

/** Returns the next submission that needs grading after this student's, wrapping around. Null starts from the first. */
export function nextUngraded(
  submissions: readonly SubmittedPiece[],
  afterStudent: string | null,
): SubmittedPiece | null {
  const index = submissions.findIndex(({ student }) => student === afterStudent)
  return [...submissions.slice(index + 1), ...submissions.slice(0, Math.max(0, index))].find(needsGrading) ?? null
}
