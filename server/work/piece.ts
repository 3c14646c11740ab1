import type { Json } from '#shared/sim/model/types.ts'
import { itemKey } from '#shared/wire/work.ts'
import type { Handed, HandedPiece, Item, Mark, OwnHead, OwnPiece, Write } from '#shared/wire/work.ts'
import type { WorkHead, WorkRow } from '../store/work/types.ts'

/** One piece of work, and the steps from one state of it to the next. Nothing here waits, or knows the time. */

/** What stands in a row's `head`. `last`: the write that made this revision. */
interface Head extends OwnHead {
  last: Pick<Write, 'writer' | 'count'> | null
}

/** `draft` and `content` are JSON as text; a draft is only there while it differs from what was handed in. */
export interface Piece extends Omit<Head, 'hasDraft'> {
  student: string
  /** Of the row that it was read from; 0: there is none. */
  version: number
  draft: string | null
  content: string | null
}

/** What a row takes besides its texts: its columns, and its place in the index. */
const ROW_BYTES = 200

// What stands in the store was written by this program.
const headOf = ({ head }: WorkHead): Head => JSON.parse(head) as Head
export const contentOf = (text: string | null): Json => JSON.parse(text ?? 'null') as Json

/** The piece of a row; for none, one that nobody has written yet. */
export function pieceOf(student: string, item: Item, row: WorkRow | null): Piece {
  if (row === null)
    return { student, item, version: 0, revision: 0, last: null, handed: null, mark: null, draft: null, content: null }
  const { revision, last, handed, mark } = headOf(row)
  return { student, item, version: row.version, revision, last, handed, mark, draft: row.draft, content: row.content }
}

/** The row that follows the one which the piece was read from. */
export function nextRow(piece: Piece): WorkRow {
  const { student, item, version, last, handed, draft, content } = piece
  const head = JSON.stringify({ ...ownHead(piece), last } satisfies Head)
  const bytes = [head, draft, content].reduce((sum, text) => sum + Buffer.byteLength(text ?? ''), ROW_BYTES)
  return { student, item: itemKey(item), version: version + 1, bytes, handedIn: handed?.n ?? 0, head, draft, content }
}

export function ownHead({ item, revision, draft, handed, mark }: Piece): OwnHead {
  return { item, revision, hasDraft: draft !== null, handed, mark }
}

export const ownPiece = (piece: Piece): OwnPiece => ({
  ...ownHead(piece),
  content: contentOf(piece.draft ?? piece.content),
})

export function listedForOwner(row: WorkHead): OwnHead {
  const { last: _last, ...head } = headOf(row)
  return head
}

/** All that an instructor learns of a piece; null for a mere draft. */
export function forInstructor(
  student: string,
  { item, handed, mark }: Pick<Head, 'item' | 'handed' | 'mark'>,
): HandedPiece | null {
  return handed === null ? null : { student, item, handed, mark }
}

export const listedForInstructor = (row: WorkHead): HandedPiece | null => forInstructor(row.student, headOf(row))

/**
 * How a write, with its content as `text`, stands to a piece. `repeated`: it, or a later one of its page, is applied
 * already. `behind`: it would put something that its page has never seen out of the world.
 */
export function standingOfWrite(piece: Piece, write: Write, text: string): 'next' | 'repeated' | 'behind' {
  if (piece.last?.writer === write.writer) return write.count > piece.last.count ? 'next' : 'repeated'
  return write.base === piece.revision || text === (piece.draft ?? piece.content) ? 'next' : 'behind'
}

/** The piece with what its student has written as its draft. */
export function drafted(piece: Piece, { writer, count }: Write, text: string): Piece {
  return {
    ...piece,
    revision: piece.revision + 1,
    last: { writer, count },
    draft: text === piece.content ? null : text,
  }
}

/** The piece with another content handed in. Its mark stays, and names the hand-in that it was given for. */
export function handedIn(piece: Piece, text: string, how: Pick<Handed, 'atMs' | 'by' | 'found'>): Piece {
  const handed = { ...how, n: (piece.handed?.n ?? 0) + 1, firstAtMs: piece.handed?.firstAtMs ?? how.atMs }
  return { ...piece, handed, content: text, draft: piece.draft === text ? null : piece.draft }
}

export const marked = (piece: Piece, mark: Mark | null): Piece => ({ ...piece, mark })
