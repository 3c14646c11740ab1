import { itemKey } from '#shared/wire/work.ts'
import type { SubmittedPiece } from '#shared/wire/work.ts'
import { showAddress } from '../../link/page/history-entry.ts'

/** Identifies a piece of work in the page's URL, so that its tab opens at that piece. */

type Named = Pick<SubmittedPiece, 'student' | 'item'>

export function addressOf({ student, item }: Named): string {
  const address = new URL(location.href)
  address.searchParams.set('tab', item.kind === 'round' ? 'homework' : 'sheets')
  address.searchParams.set('item', itemKey(item))
  address.searchParams.set('student', student)
  return address.href
}

/** Returns the piece that the page's URL refers to, if any. */
export function pieceInAddress<Piece extends Named>(pieces: readonly Piece[]): Piece | undefined {
  const params = new URLSearchParams(location.search)
  return pieces.find(({ student, item }) => student === params.get('student') && itemKey(item) === params.get('item'))
}

/** Removes the piece from the URL, so that returning to its tab does not open it again. */
export function forgetPieceInAddress(): void {
  const address = new URL(location.href)
  for (const name of ['item', 'student']) address.searchParams.delete(name)
  showAddress(address)
}
