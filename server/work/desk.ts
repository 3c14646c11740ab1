import type { Json } from '#shared/sim/model/types.ts'
import { JOIN_ERROR_CODES } from '#shared/wire/messages.ts'
import { CONTENT_BYTES_MAX, itemKey } from '#shared/wire/work.ts'
import type {
  SubmittedPiece,
  WorkItem,
  GradeResult,
  WorkImport,
  GradeRequest,
  PieceWrite,
  PieceWriteResult,
} from '#shared/wire/work.ts'
import { KeyedQueues } from '../infra/keyed-queues.ts'
import type { Classes } from '../ownership/classes.ts'
import type { Store } from '../store/types.ts'
import { checks } from './checks.ts'
import {
  drafted,
  forInstructor,
  handedIn,
  marked,
  nextRow,
  ownHead,
  ownPiece,
  pieceOf,
  standingOfWrite,
} from './piece.ts'
import type { Piece } from './piece.ts'
import { WorkQuota } from './quota.ts'
import { notInClass, tooMuch, UNFIT, WorkRefused } from './refusal.ts'
import { Replays } from './replays.ts'
import { namesake, Roll } from './roll.ts'
import type { Visit } from './roll.ts'

/** Maximum number of queued writes per student. A page has at most one in flight per open worksheet. */
const WAITING_MAX = 8

/** Serialises content for storage. Throws `WorkRefused` (413) if it exceeds the limit for its kind of item. */
function textOf({ kind }: WorkItem, content: Json): string {
  const text = JSON.stringify(content)
  if (Buffer.byteLength(text) > CONTENT_BYTES_MAX[kind])
    throw new WorkRefused(413, `This is too long to be kept: at most ${CONTENT_BYTES_MAX[kind] / 1_000} KB are.`)
  return text
}

/**
 * Returns the instructor's view of a piece of work. Throws `WorkRefused` if nothing was submitted, without revealing
 * whether there is a draft.
 */
export function handedPiece(piece: Piece): SubmittedPiece {
  const submission = forInstructor(piece.student, piece)
  if (submission === null) throw new WorkRefused(UNFIT, 'Nothing was handed in for this.')
  return submission
}

/**
 * Stores students' drafts, submissions and grades. Each write is idempotent and resolves once it is persisted. It
 * rejects with `WorkRefused`, or with `StoreError` if the outcome is unknown, in which case the caller should retry.
 */
export class Desk {
  readonly roll: Roll
  readonly #classes: Classes
  readonly #store: Store
  readonly #quota: WorkQuota
  /**
   * One queue per class and student, so that writes of different students can share a commit and do not wait for each
   * other's replays.
   */
  readonly #turns = new KeyedQueues()
  readonly #replays = new Replays()

  constructor(classes: Classes, store: Store, quota = new WorkQuota(store)) {
    this.roll = new Roll(classes, store)
    this.#classes = classes
    this.#store = store
    this.#quota = quota
  }

  async read(code: string, student: string, item: WorkItem): Promise<Piece> {
    return pieceOf(student, item, await this.#store.readWork(code, student, itemKey(item)))
  }

  /** Stores a student's draft or submission. On a conflict, returns the newer stored version instead. */
  async write(visit: Visit, student: string, item: WorkItem, write: PieceWrite): Promise<PieceWriteResult> {
    const { code } = visit
    const { content } = write
    const text = textOf(item, content)
    if (this.#turns.sizeOf(`${code} ${student}`) >= WAITING_MAX) throw tooMuch()
    return this.#inTurn(code, student, async () => {
      const before = await this.read(code, student, item)
      const standing = standingOfWrite(before, write, text)
      if (standing === 'behind') return { outcome: 'newer', piece: ownPiece(before) }
      if (standing === 'repeated') return { outcome: 'kept', piece: ownHead(before) }
      let piece = drafted(before, write, text)
      if (write.submit && text !== before.content) {
        const nowMs = this.#nowMs
        const found = await this.#check(visit, item, content)
        piece = handedIn(piece, text, { atMs: nowMs, by: 'student', found })
      }
      await this.#persist(visit, piece, 'counted')
      return { outcome: 'kept', piece: ownHead(piece) }
    })
  }

  /**
   * Submits work on a student's behalf, for an instructor. A new name is enrolled only if the work passes its check.
   */
  async putIn(visit: Visit, item: WorkItem, { who, content }: WorkImport): Promise<SubmittedPiece> {
    const { code, record } = visit
    const text = textOf(item, content)
    const known = 'name' in who ? namesake(record, who.name) : record.students.find(({ id }) => id === who.student)
    if (known === undefined && !('name' in who)) throw notInClass()
    // Skip the check for a retry. Otherwise a page that timed out during the check would time out on every attempt.
    const there = known === undefined ? null : await this.read(code, known.id, item)
    if (there?.content === text) return handedPiece(there)
    const nowMs = this.#nowMs
    const found = await this.#check(visit, item, content)
    const { id } = known ?? (await this.roll.enrol(visit, 'name' in who ? who.name : '')).student
    return this.#inTurn(code, id, async () => {
      const before = await this.read(code, id, item)
      if (text === before.content) return handedPiece(before)
      const piece = handedIn(before, text, { atMs: nowMs, by: 'instructor', found })
      await this.#persist(visit, piece, 'counted')
      return handedPiece(piece)
    })
  }

  mark(visit: Visit, student: string, item: WorkItem, { of, level, line }: GradeRequest): Promise<GradeResult> {
    return this.#inTurn(visit.code, student, async () => {
      const before = await this.read(visit.code, student, item)
      const submission = handedPiece(before)
      if (submission.submission.n !== of) return { outcome: 'changed', piece: submission }
      const piece = marked(before, level === null ? null : { level, line, of, atMs: this.#nowMs })
      // Grades are exempt from the quota, so that a student who has used it up can still be graded.
      await this.#persist(visit, piece, 'free')
      return { outcome: 'kept', piece: handedPiece(piece) }
    })
  }

  get #nowMs(): number {
    return this.#classes.clock.nowMs()
  }

  async #persist(visit: Visit, piece: Piece, room: 'counted' | 'free'): Promise<void> {
    const row = nextRow(piece)
    const refusal = room === 'free' ? null : await this.#quota.admit(visit.code, row, visit.network)
    if (refusal !== null) throw new WorkRefused(JOIN_ERROR_CODES.full, refusal)
    await this.roll.whileListed(visit, piece.student, ownerEpoch =>
      this.#store.putWork(visit.code, ownerEpoch, row, this.#nowMs),
    )
  }

  #inTurn<T>(code: string, student: string, work: () => Promise<T>): Promise<T> {
    return this.#turns.run(`${code} ${student}`, work)
  }

  /** Runs the check for the item's kind and returns its summary. Throws `WorkRefused` if the check fails. */
  async #check({ code, record, network }: Visit, item: WorkItem, content: Json): Promise<Json> {
    const checked = await checks[item.kind]({
      record,
      item,
      content,
      replay: steps => this.#replays.run({ code, network }, steps),
    })
    if (!checked.ok) throw new WorkRefused(UNFIT, checked.reason)
    return checked.found
  }
}
