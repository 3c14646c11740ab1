// A person with confirmed names may have handed in one item under several of them. Only one of these pieces counts.

import { itemKey } from '../../wire/work.ts'
import type { SubmittedPiece, WorkItem } from '../../wire/work.ts'

/**
 * Returns a function that finds the piece that counts for the records of a `Person`, or null if they have none. A graded
 * piece comes first, as a grade also outlasts a later submission. Next is the one from their own record, and then the
 * latest.
 */
export function createPieceLookup(
  pieces: readonly SubmittedPiece[],
): (recordIds: readonly string[], item: WorkItem) => SubmittedPiece | null {
  const byKey = new Map(pieces.map(piece => [`${piece.student} ${itemKey(piece.item)}`, piece]))
  return (recordIds, item) => {
    const rankOf = ({ grade, student }: SubmittedPiece): number =>
      2 * Number(grade !== null) + Number(student === recordIds[0])
    const [counted = null] = recordIds
      .flatMap(id => byKey.get(`${id} ${itemKey(item)}`) ?? [])
      .toSorted((a, b) => rankOf(b) - rankOf(a) || b.submission.atMs - a.submission.atMs)
    return counted
  }
}
