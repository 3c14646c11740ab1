import { useEffect, useState } from 'preact/hooks'
import { isBlank } from '#shared/lesson/sheets/sheet-work.ts'
import type { SheetWork } from '#shared/lesson/sheets/sheet-work.ts'
import type { Json } from '#shared/sim/model/types.ts'
import { roundItemOf, sheetItemOf } from '#shared/wire/homework.ts'
import { itemKey } from '#shared/wire/work.ts'
import type { WorkItem, OwnPieceSummary } from '#shared/wire/work.ts'
import { fetchOwnWork } from '../../link/api/own-work.ts'
import { createPieceWriter } from '../../link/api/work.ts'
import { texts } from '../../texts/homework.ts'
import type { Homework, Attempt } from './homework.ts'

/** This student's submissions, as last fetched from the server. */
export interface OwnSubmissions {
  find(item: WorkItem): OwnPieceSummary | undefined
  refresh(): Promise<void>
}

const findSubmission = (submissions: readonly OwnPieceSummary[], item: WorkItem): OwnPieceSummary | undefined =>
  submissions.find(submission => itemKey(submission.item) === itemKey(item))

export function useOwnSubmissions({ code, seat }: Homework): OwnSubmissions {
  const [submissions, setSubmissions] = useState<readonly OwnPieceSummary[]>([])
  const refresh = async (): Promise<void> => {
    const key = seat.peek()?.token
    const result = key === undefined ? null : await fetchOwnWork({ code, key })
    if (result?.ok === true) setSubmissions(result.value.pieces)
  }
  useEffect(() => void refresh(), [])
  return { find: item => findSubmission(submissions, item), refresh }
}

/**
 * Submits an attempt and all non-blank worksheets. Returns null once the server has persisted everything, otherwise an
 * error message. Safe to retry.
 */
export async function submitHomework(
  homework: Homework,
  attempt: Attempt,
  sheets: readonly SheetWork[],
): Promise<string | null> {
  const { exercise } = homework.task
  const seat = await homework.ensureSeat()
  if (!seat.ok) return seat.reason
  const access = { code: homework.code, key: seat.value.token }
  const ownWork = await fetchOwnWork(access)
  if (!ownWork.ok) return ownWork.reason
  const submissions: [WorkItem, Json][] = [
    [roundItemOf(exercise), attempt.code],
    // The worksheet schemas guarantee plain JSON.
    ...sheets
      .filter(sheet => !isBlank(sheet))
      .map((sheet): [WorkItem, Json] => [sheetItemOf(exercise, sheet.sheet), { ...sheet } as Json]),
  ]
  for (const [item, content] of submissions) {
    const result = await createPieceWriter(
      access,
      item,
      findSubmission(ownWork.value.pieces, item)?.revision ?? 0,
    ).submit(content)
    if (!result.ok) return result.reason
    if (result.value.outcome === 'newer') return texts.otherPage
  }
  return null
}
