import type { SheetId } from '#shared/lesson/sheets/ids.ts'
import { sheetOf } from '#shared/lesson/sheets/registry.ts'
import { createSheetWork } from '#shared/lesson/sheets/sheet-work.ts'
import type { SheetWork } from '#shared/lesson/sheets/sheet-work.ts'
import { itemKey, formatOccasion } from '#shared/wire/work.ts'
import type { WorkItem, Occasion, OwnWork } from '#shared/wire/work.ts'
import { fetchRounds } from '../../link/api/rounds.ts'
import { fetchOwnWork } from '../../link/api/own-work.ts'
import { fetchOwnPiece, pieceWriter } from '../../link/api/work.ts'
import type { Access } from '../../link/api/access.ts'
import type { SheetAddress } from '../../link/page/sheet-address.ts'
import { draftSlot, forgetDrafts } from '../../link/storage/drafts.ts'
import { handedOver } from '../../link/storage/hand-over.ts'
import { loadSeat, seatInAddress } from '../../link/storage/seats.ts'
import { SheetKeeper } from '../../model/sheets/keeper.ts'
import type { Remote } from '../../model/sheets/keeper.ts'
import { roundMeant } from '../../model/sheets/occasion.ts'
import { beginAlone, beginInClass } from './own-round.ts'

/** The user of the page: a student in a class, or someone working alone, with the reason. */
export type Sitter =
  | { is: 'student'; access: Access; own: OwnWork }
  | { is: 'alone'; why: 'no-class' | 'no-seat' | 'gone' }

/** The server did not respond, so the request can be retried. */
export interface Unanswered {
  is: 'unanswered'
  reason: string
}

export async function findSitter(code: string | undefined): Promise<Sitter | Unanswered> {
  if (code === undefined) return { is: 'alone', why: 'no-class' }
  // Without browser storage, the seat token is in the URL.
  const key = seatInAddress(location.hash)?.token ?? loadSeat(code)?.token ?? null
  if (key === null) return { is: 'alone', why: 'no-seat' }
  const result = await fetchOwnWork({ code, key })
  if (result.ok) return { is: 'student', access: { code, key }, own: result.value }
  if (result.passing === true) return { is: 'unanswered', reason: result.reason }
  if (result.gone) forgetDrafts(code)
  return { is: 'alone', why: result.gone ? 'gone' : 'no-seat' }
}

export interface OpenSheet {
  is: 'open'
  keeper: SheetKeeper
  /** The sheet's initial state if it were started now. */
  fresh: SheetWork
  /** True if the student's round could not be fetched. */
  isRoundLost: boolean
  /** Null without a class. */
  occasion: Occasion | null
}

function freshOf(sheet: SheetId, begun: SheetWork | null, question?: number): Pick<OpenSheet, 'fresh' | 'isRoundLost'> {
  const work = begun ?? createSheetWork(sheet)
  return { fresh: { ...work, answers: sheetOf(sheet).blank(work.given, question) }, isRoundLost: begun === null }
}

/** Opens a sheet with its saved work, or else blank and based on the student's round. Never rejects. */
export async function openSheet(
  sheet: SheetId,
  address: SheetAddress,
  sitter: Sitter,
): Promise<OpenSheet | Unanswered> {
  const handed = address.isHanded === true ? handedOver() : null
  if (sitter.is === 'alone') {
    const begun = freshOf(
      sheet,
      handed === null ? createSheetWork(sheet) : await beginAlone(sheet, handed),
      address.question,
    )
    return { is: 'open', ...begun, keeper: new SheetKeeper(begun.fresh, draftSlot('', sheet), null), occasion: null }
  }
  const { access, own } = sitter
  const rounds = await fetchRounds(access.code, access.key)
  const played = typeof rounds === 'string' ? null : rounds
  const occasion = address.occasion ?? { round: roundMeant(sheet, own, played ?? []) }
  const item: WorkItem = { kind: 'sheet', name: sheet, occasion: formatOccasion(occasion) }
  const work = handed === null ? played && (await beginInClass(sheet, access, played)) : await beginAlone(sheet, handed)
  const begun = freshOf(sheet, work, address.question)
  const remote: Remote = {
    fetch: () => fetchOwnPiece(access, item),
    writerFrom: base => pieceWriter(access, item, base),
  }
  const result = await remote.fetch()
  if (!result.ok) return { is: 'unanswered', reason: result.reason }
  const slot = draftSlot(access.code, `${own.student.id}-${itemKey(item)}`)
  return { is: 'open', ...begun, keeper: new SheetKeeper(begun.fresh, slot, { remote, piece: result.value }), occasion }
}
