import { useEffect, useState } from 'preact/hooks'
import { isBlank } from '#shared/lesson/sheets/sheet-work.ts'
import type { SheetWork } from '#shared/lesson/sheets/sheet-work.ts'
import type { Json } from '#shared/sim/model/types.ts'
import { roundItemOf, sheetItemOf } from '#shared/wire/homework.ts'
import { itemKey } from '#shared/wire/work.ts'
import type { WorkItem, OwnPieceSummary } from '#shared/wire/work.ts'
import { fetchOwnWork } from '../../link/api/own-work.ts'
import { pieceWriter } from '../../link/api/work.ts'
import { texts } from '../../texts/homework.ts'
import type { Homework, Attempt } from './homework.ts'

/** This student's submissions, as last fetched from the server. */
export interface OwnPieces {
  pieceOf(item: WorkItem): OwnPieceSummary | undefined
  refresh(): Promise<void>
}

const among = (pieces: readonly OwnPieceSummary[], item: WorkItem): OwnPieceSummary | undefined =>
  pieces.find(one => itemKey(one.item) === itemKey(item))

export function useOwnPieces({ code, seat }: Homework): OwnPieces {
  const [pieces, setPieces] = useState<readonly OwnPieceSummary[]>([])
  const refresh = async (): Promise<void> => {
    const key = seat.peek()?.token
    const result = key === undefined ? null : await fetchOwnWork({ code, key })
    if (result?.ok === true) setPieces(result.value.pieces)
  }
  useEffect(() => void refresh(), [])
  return { pieceOf: item => among(pieces, item), refresh }
}

/**
 * Submits an attempt and all non-blank worksheets. Returns null once the server has persisted everything, otherwise an
 * error message. Safe to retry.
 */
export async function send(homework: Homework, chosen: Attempt, sheets: readonly SheetWork[]): Promise<string | null> {
  const { exercise } = homework.task
  const seat = await homework.takeSeat()
  if (!seat.ok) return seat.reason
  const access = { code: homework.code, key: seat.value.token }
  const own = await fetchOwnWork(access)
  if (!own.ok) return own.reason
  const pieces: [WorkItem, Json][] = [
    [roundItemOf(exercise), chosen.code],
    // The worksheet schemas guarantee plain JSON.
    ...sheets
      .filter(one => !isBlank(one))
      .map((one): [WorkItem, Json] => [sheetItemOf(exercise, one.sheet), { ...one } as Json]),
  ]
  for (const [item, content] of pieces) {
    const result = await pieceWriter(access, item, among(own.value.pieces, item)?.revision ?? 0).handIn(content)
    if (!result.ok) return result.reason
    if (result.value.outcome === 'newer') return texts.otherPage
  }
  return null
}
