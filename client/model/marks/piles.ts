import { isSheetId } from '#shared/lesson/sheets/ids.ts'
import type { SheetId } from '#shared/lesson/sheets/ids.ts'
import { itemKey, standingOf } from '#shared/wire/work.ts'
import type { HandedPiece, Item } from '#shared/wire/work.ts'

/** All that was handed in of one sheet at one occasion, by first hand-in: it grows at its end alone. */
export interface Pile {
  key: string
  item: Item
  sheet: SheetId
  pieces: readonly HandedPiece[]
}

/** Whether somebody has to read it: it has no mark, or was handed in again. */
export const waits = (piece: HandedPiece): boolean => standingOf(piece) !== 'marked'

/** The piles of worksheets among these pieces, the one that was begun first at the front. */
export function pilesOf(all: readonly HandedPiece[]): Pile[] {
  const piles = new Map<string, Pile>()
  for (const piece of all.toSorted((a, b) => a.handed.firstAtMs - b.handed.firstAtMs)) {
    const { item } = piece
    const key = itemKey(item)
    if (item.kind === 'sheet' && isSheetId(item.name))
      piles.set(key, { key, item, sheet: item.name, pieces: [...(piles.get(key)?.pieces ?? []), piece] })
  }
  return [...piles.values()]
}

/** The next piece after this student's that waits, from the front again at the end; for null the first. */
export function nextWaiting(pieces: readonly HandedPiece[], after: string | null): HandedPiece | null {
  const at = pieces.findIndex(({ student }) => student === after)
  return [...pieces.slice(at + 1), ...pieces.slice(0, Math.max(0, at))].find(waits) ?? null
}
