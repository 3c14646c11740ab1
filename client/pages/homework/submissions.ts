// Hands in a student's homework: one piece for the round and one for each worksheet.

import { isBlank } from '#shared/lesson/sheets/sheet-work.ts'
import type { SheetWork } from '#shared/lesson/sheets/sheet-work.ts'
import type { Json } from '#shared/sim/model/types.ts'
import { roundItemOf, sheetItemOf } from '#shared/wire/homework.ts'
import type { WorkItem } from '#shared/wire/work.ts'
import { createPieceWriter } from '../../link/api/work.ts'
import { fingerprintWork } from '../../model/sheets/draft.ts'
import type { Homework } from './homework.ts'
import { allowReplacing, checksumAnswers, recordHandIn } from './sheets.ts'

/** Returns whether handing in would send the selected attempt. An unchanged round keeps its time, so it is not sent. */
export function isRoundChanged({ selectedAttempt, submittedAttempt }: Homework): boolean {
  return selectedAttempt.value !== null && selectedAttempt.value.code !== submittedAttempt.value?.code
}

/** Returns whether handing in would send this worksheet. */
export function isSheetChanged(homework: Homework, work: SheetWork): boolean {
  if (isBlank(work)) return false
  const remote = homework.remoteSheet(work.sheet)
  if (remote === null || homework.piece(sheetItemOf(homework.task.exercise, work.sheet))?.hasDraft === true) return true
  return fingerprintWork(remote) !== fingerprintWork(work)
}

/** `outdated`: the server has something that the page had not shown. It shows it now, and nothing was overwritten. */
export type SubmitResult = { is: 'submitted' | 'outdated' } | { is: 'failed'; reason: string }

/** Submits the selected attempt and the non-blank worksheets, where they differ from the server's. Safe to retry. */
export async function submitHomework(homework: Homework, sheets: readonly SheetWork[]): Promise<SubmitResult> {
  const { exercise } = homework.task
  const attempt = homework.selectedAttempt.peek()
  const { answers } = homework.stored.peek()
  const shownRound = homework.submittedAttempt.peek()?.code
  const shownSheets = sheets.map(({ sheet }) => homework.remoteSheet(sheet))
  const seat = await homework.ensureSeat()
  if (!seat.ok) return { is: 'failed', reason: seat.reason }
  const loaded = await homework.refresh()
  if (!loaded.ok) return { is: 'failed', reason: loaded.reason }

  // A version that this browser sent itself is not a conflict, even if the response was lost.
  const hasUnseenRound = ![shownRound, attempt?.code].includes(homework.submittedAttempt.peek()?.code)
  const hasUnseenSheet = sheets.some(({ sheet }, index) => {
    const remote = homework.remoteSheet(sheet)
    const shown = shownSheets[index]
    const known = [shown && checksumAnswers(shown), ...(homework.stored.peek().replaceable[sheet] ?? [])]
    return remote !== null && !known.includes(checksumAnswers(remote))
  })
  if (hasUnseenRound || hasUnseenSheet) return { is: 'outdated' }

  const access = { code: homework.code, key: seat.value.token }
  const baseOf = (item: WorkItem): number => homework.piece(item)?.revision ?? 0
  const writes: { item: WorkItem; base: number; content: Json; work?: SheetWork }[] = sheets
    .filter(work => isSheetChanged(homework, work))
    .map(work => {
      const item = sheetItemOf(exercise, work.sheet)
      // The worksheet schemas guarantee plain JSON.
      return { item, base: baseOf(item), content: { ...work } as Json, work }
    })
  const roundItem = roundItemOf(exercise)
  if (attempt !== null && attempt.code !== homework.submittedAttempt.peek()?.code)
    writes.unshift({ item: roundItem, base: baseOf(roundItem), content: attempt.code })
  for (const { item, base, content, work } of writes) {
    if (work !== undefined) homework.save(allowReplacing(homework.stored.peek(), work))
    const result = await createPieceWriter(access, item, base).submit(content)
    if (!result.ok) return { is: 'failed', reason: result.reason }
    homework.setPiece({ content, ...result.value.piece })
    if (result.value.outcome === 'newer') return { is: 'outdated' }
    if (work !== undefined) homework.save(recordHandIn(homework.stored.peek(), work))
  }
  // The student may have typed on in the meantime.
  homework.save({ isSent: JSON.stringify(homework.stored.peek().answers) === JSON.stringify(answers) })
  return { is: 'submitted' }
}
