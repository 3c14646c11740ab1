// The state of one piece of work (one student's draft, submission and grade for one item) and its transitions. All
// functions are pure.

import type { Json } from '#shared/sim/model/types.ts'
import { itemKey } from '#shared/wire/work.ts'
import type {
  Submission,
  SubmittedPiece,
  WorkItem,
  Grade,
  OwnPieceSummary,
  OwnPiece,
  PieceWrite,
} from '#shared/wire/work.ts'
import type { WorkHead, WorkRow } from '../store/work/types.ts'

/** The contents of a row's `head` column. `last` identifies the write that produced this revision. */
interface Head extends OwnPieceSummary {
  last: Pick<PieceWrite, 'writer' | 'count'> | null
}

/**
 * `draft` and `content` are JSON text. `content` is the submission, and `draft` is null unless it differs from that.
 */
export interface Piece extends Omit<Head, 'hasDraft'> {
  student: string
  /** The version of the row that it was read from, or 0 if there is no row. */
  version: number
  draft: string | null
  content: string | null
}

/** Storage overhead of a row: its other columns and its index entry. */
const ROW_BYTES = 200

// The cast is safe because only this program writes the store.
const headOf = ({ head }: WorkHead): Head => JSON.parse(head) as Head
export const parseContent = (text: string | null): Json => JSON.parse(text ?? 'null') as Json

/** Converts a row to a piece of work. Returns an empty piece if `row` is null. */
export function pieceOf(student: string, item: WorkItem, row: WorkRow | null): Piece {
  if (row === null)
    return { student, item, version: 0, revision: 0, last: null, handed: null, mark: null, draft: null, content: null }
  const { revision, last, handed: submission, mark: grade } = headOf(row)
  return {
    student,
    item,
    version: row.version,
    revision,
    last,
    handed: submission,
    mark: grade,
    draft: row.draft,
    content: row.content,
  }
}

/** Converts a piece of work to the next version of its row. */
export function nextRow(piece: Piece): WorkRow {
  const { student, item, version, last, handed: submission, draft, content } = piece
  const head = JSON.stringify({ ...toOwnPieceSummary(piece), last } satisfies Head)
  const bytes = [head, draft, content].reduce((sum, text) => sum + Buffer.byteLength(text ?? ''), ROW_BYTES)
  return {
    student,
    item: itemKey(item),
    version: version + 1,
    bytes,
    handedIn: submission?.n ?? 0,
    head,
    draft,
    content,
  }
}

export function toOwnPieceSummary({ item, revision, draft, handed: submission, mark: grade }: Piece): OwnPieceSummary {
  return { item, revision, hasDraft: draft !== null, handed: submission, mark: grade }
}

export const toOwnPiece = (piece: Piece): OwnPiece => ({
  ...toOwnPieceSummary(piece),
  content: parseContent(piece.draft ?? piece.content),
})

export function rowToOwnPieceSummary(row: WorkHead): OwnPieceSummary {
  const { last: _last, ...head } = headOf(row)
  return head
}

/** Returns the fields that an instructor may see, or null if nothing has been submitted. */
export function toSubmittedPiece(
  student: string,
  { item, handed: submission, mark: grade }: Pick<Head, 'item' | 'handed' | 'mark'>,
): SubmittedPiece | null {
  return submission === null ? null : { student, item, submission, grade }
}

export const rowToSubmittedPiece = (row: WorkHead): SubmittedPiece | null => toSubmittedPiece(row.student, headOf(row))

/**
 * Classifies a write whose serialised content is `text`. `repeated`: this write or a later one from the same page has
 * already been applied. `behind`: it would overwrite a revision that its page has not seen. `next`: it can be applied.
 */
export function classifyWrite(piece: Piece, write: PieceWrite, text: string): 'next' | 'repeated' | 'behind' {
  if (piece.last?.writer === write.writer) return write.count > piece.last.count ? 'next' : 'repeated'
  return write.baseRevision === piece.revision || text === (piece.draft ?? piece.content) ? 'next' : 'behind'
}

/** Returns the piece with `text` as its draft and the next revision number. */
export function withDraft(piece: Piece, { writer, count }: PieceWrite, text: string): Piece {
  return {
    ...piece,
    revision: piece.revision + 1,
    last: { writer, count },
    draft: text === piece.content ? null : text,
  }
}

/**
 * Returns the piece with `text` as a new submission. An existing grade is retained and still refers to the submission
 * that it was given for.
 */
export function withSubmission(piece: Piece, text: string, details: Pick<Submission, 'atMs' | 'by' | 'found'>): Piece {
  const submission = { ...details, n: (piece.handed?.n ?? 0) + 1, firstAtMs: piece.handed?.firstAtMs ?? details.atMs }
  return { ...piece, handed: submission, content: text, draft: piece.draft === text ? null : piece.draft }
}

export const withGrade = (piece: Piece, grade: Grade | null): Piece => ({ ...piece, mark: grade })
