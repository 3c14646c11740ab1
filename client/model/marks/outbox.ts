import { signal } from '@preact/signals'
import { itemKey } from '#shared/wire/work.ts'
import type { HandedPiece, Marked, WantedMark } from '#shared/wire/work.ts'
import type { Asked } from '../../link/api/http.ts'

export const pieceKey = ({ student, item }: HandedPiece): string => `${itemKey(item)} ${student}`

/** A mark that was not kept. `reason`: the server's sentence; null: the piece was handed in again meanwhile. */
export interface Unkept {
  piece: HandedPiece
  reason: string | null
}

/** `send` tries for as long as there is hope. `refresh` brings the list that shows what was sent. */
export interface Post {
  send(piece: HandedPiece, wanted: WantedMark): Promise<Asked<Marked>>
  refresh(): Promise<void>
}

/**
 * Marks on their way. Whoever marks does not wait for the server: a mark shows at once, and one that is not kept is
 * taken out again and told. They go one after the other, so that a correction never overtakes what it corrects.
 */
export class Outbox {
  readonly onTheirWay = signal<ReadonlyMap<string, WantedMark>>(new Map())
  readonly unkept = signal<readonly Unkept[]>([])
  private last: Promise<unknown> = Promise.resolve()

  /** A piece as it will be. */
  readonly withMark = (piece: HandedPiece): HandedPiece => {
    const wanted = this.onTheirWay.value.get(pieceKey(piece))
    if (wanted === undefined) return piece
    const { level, line, of } = wanted
    return { ...piece, mark: level === null ? null : { level, line, of, atMs: piece.handed.atMs } }
  }

  /** Resolves when the mark is in the list, or among the unkept. */
  async give(post: Post, piece: HandedPiece, wanted: WantedMark): Promise<void> {
    const key = pieceKey(piece)
    const sent = this.last.then(() => post.send(piece, wanted))
    this.last = sent
    this.onTheirWay.value = new Map(this.onTheirWay.value).set(key, wanted)
    const told = await sent
    const others = this.unkept.value.filter(one => pieceKey(one.piece) !== key)
    this.unkept.value =
      told.ok && told.value.outcome === 'kept' ? others : [...others, { piece, reason: told.ok ? null : told.reason }]
    await post.refresh()
    this.onTheirWay.value = new Map([...this.onTheirWay.value].filter(([, one]) => one !== wanted))
  }
}
