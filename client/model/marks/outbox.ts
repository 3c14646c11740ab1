import { signal } from '@preact/signals'
import { itemKey } from '#shared/wire/work.ts'
import type { SubmittedPiece, GradeResult, GradeRequest } from '#shared/wire/work.ts'
import type { ApiResult } from '../../link/api/http.ts'

export const pieceKey = ({ student, item }: SubmittedPiece): string => `${itemKey(item)} ${student}`

/** A grade that was not saved. `reason` is the server's error, or null if the student resubmitted in the meantime. */
export interface Unkept {
  piece: SubmittedPiece
  reason: string | null
}

/** `send` retries transient failures. `refresh` reloads the list of submissions. */
export interface Post {
  send(piece: SubmittedPiece, wanted: GradeRequest): Promise<ApiResult<GradeResult>>
  refresh(): Promise<void>
}

/**
 * Saves grades optimistically. A grade shows at once; if saving fails, it is rolled back and reported. Requests are
 * sent one at a time, so that a correction never overtakes the grade it corrects.
 */
export class Outbox {
  readonly onTheirWay = signal<ReadonlyMap<string, GradeRequest>>(new Map())
  readonly unkept = signal<readonly Unkept[]>([])
  private last: Promise<unknown> = Promise.resolve()

  /** Returns the submission with its pending grade applied. */
  readonly withMark = (piece: SubmittedPiece): SubmittedPiece => {
    const wanted = this.onTheirWay.value.get(pieceKey(piece))
    if (wanted === undefined) return piece
    const { level, line, of } = wanted
    return { ...piece, grade: level === null ? null : { level, line, of, atMs: piece.submission.atMs } }
  }

  /** Resolves when the grade is in the refreshed list or in `failed`. */
  async give(post: Post, piece: SubmittedPiece, wanted: GradeRequest): Promise<void> {
    const key = pieceKey(piece)
    const sent = this.last.then(() => post.send(piece, wanted))
    this.last = sent
    this.onTheirWay.value = new Map(this.onTheirWay.value).set(key, wanted)
    const result = await sent
    const others = this.unkept.value.filter(one => pieceKey(one.piece) !== key)
    this.unkept.value =
      result.ok && result.value.outcome === 'kept'
        ? others
        : [...others, { piece, reason: result.ok ? null : result.reason }]
    await post.refresh()
    this.onTheirWay.value = new Map([...this.onTheirWay.value].filter(([, one]) => one !== wanted))
  }
}
