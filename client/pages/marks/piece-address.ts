import { itemKey } from '#shared/wire/work.ts'
import type { HandedPiece } from '#shared/wire/work.ts'
import { showAddress } from '../../link/page/history-entry.ts'

/** An address of this page may name a piece of work: its tab opens at it. */

type Named = Pick<HandedPiece, 'student' | 'item'>

export function addressOf({ student, item }: Named): string {
  const address = new URL(location.href)
  address.searchParams.set('tab', item.kind === 'round' ? 'homework' : 'sheets')
  address.searchParams.set('item', itemKey(item))
  address.searchParams.set('student', student)
  return address.href
}

/** The one of these that the page's address names, if any. */
export function pieceInAddress<Piece extends Named>(pieces: readonly Piece[]): Piece | undefined {
  const asked = new URLSearchParams(location.search)
  return pieces.find(({ student, item }) => student === asked.get('student') && itemKey(item) === asked.get('item'))
}

/** For whoever leaves the tab: it does not open at that piece again. */
export function forgetPieceInAddress(): void {
  const address = new URL(location.href)
  for (const name of ['item', 'student']) address.searchParams.delete(name)
  showAddress(address)
}
