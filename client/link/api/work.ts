import type { Json } from '#shared/sim/model/types.ts'
import { itemKey } from '#shared/wire/work.ts'
import type {
  ClassWork,
  GivenSeat,
  HandedPiece,
  Item,
  Marked,
  OwnPiece,
  PutIn,
  ReadPiece,
  WantedMark,
  Write,
  Written,
} from '#shared/wire/work.ts'
import { askClass } from './access.ts'
import type { Access } from './access.ts'
import type { Asked, Question } from './http.ts'

/** Students' work and its marks, by HTTP: of an open class and of one that has ended. Nothing here rejects. */

/** A write is sent again for so long, in ms: a server that died is back by then, or another one has its classes. */
const TRYING_MS = 60_000
/** The first wait before another try, in ms; it doubles up to the second. */
const WAIT_MS_MIN = 250
const WAIT_MS_MAX = 4_000

/** Asks below `/work` of a class, once. */
export const askWork = <T>(
  access: Access,
  path: string,
  sent: Pick<Question, 'method' | 'body'> = {},
): Promise<Asked<T>> => askClass(access, `/work${path}`, sent)

/** Asks until the server has said yes or no, or the time is over. Only for what does no harm when it is done twice. */
export async function insist<T>(asking: () => Promise<Asked<T>>, forMs = TRYING_MS): Promise<Asked<T>> {
  const untilMs = performance.now() + forMs
  for (let waitMs = WAIT_MS_MIN; ; waitMs = Math.min(2 * waitMs, WAIT_MS_MAX)) {
    const told = await asking()
    if (told.ok || told.passing !== true || performance.now() + waitMs > untilMs) return told
    // Forty pages that lost their server in the same moment do not come back in the same moment.
    await new Promise(wake => {
      setTimeout(wake, waitMs * (0.5 + Math.random() / 2))
    })
  }
}

// A student's own.

/** Puts a name on the list of a class, for somebody who has no seat in it. Keep the token: `keepSeat`. */
export const enrol = (code: string, name: string): Promise<Asked<GivenSeat>> =>
  askWork({ code, key: '' }, '/students', { method: 'POST', body: { name } })

/** Of an item for which nothing was written yet: revision 0, and no content. */
export const askOwnPiece = (access: Access, item: Item): Promise<Asked<OwnPiece>> =>
  askWork(access, `/own/${itemKey(item)}`)

export interface PieceWriter {
  /** Keeps a draft. Tried once: the next one takes its place. */
  save(content: Json): Promise<Asked<Written>>
  /** Hands in, and tries again for a minute while the server is away. */
  handIn(content: Json): Promise<Asked<Written>>
}

/**
 * Writes one piece, one write after the other. `revision`: that of the content which the page began with. After the
 * outcome `newer` the writer stays behind, and every write is answered so: to go on, with either content, make a new
 * one with the revision that was told.
 */
export function pieceWriter(access: Access, item: Item, revision: number): PieceWriter {
  const writer = Array.from(crypto.getRandomValues(new Uint32Array(2)), part => part.toString(36)).join('-')
  let base = revision
  let count = 0
  let last: Promise<unknown> = Promise.resolve()

  function write(what: Pick<Write, 'content' | 'handIn'>, forMs: number): Promise<Asked<Written>> {
    const done = last.then(async () => {
      const body: Write = { ...what, base, writer, count: ++count }
      const told = await insist(() => askWork<Written>(access, `/own/${itemKey(item)}`, { method: 'PUT', body }), forMs)
      if (told.ok && told.value.outcome === 'kept') base = told.value.piece.revision
      return told
    })
    last = done
    return done
  }

  return {
    save: content => write({ content, handIn: false }, 0),
    handIn: content => write({ content, handIn: true }, TRYING_MS),
  }
}

// An instructor's.

const pathOf = ({ student, item }: Pick<HandedPiece, 'student' | 'item'>): string =>
  `/handed/${itemKey(item)}/${encodeURIComponent(student)}`

export const askClassWork = (access: Access): Promise<Asked<ClassWork>> => askWork(access, '')

export const askPiece = (access: Access, piece: Pick<HandedPiece, 'student' | 'item'>): Promise<Asked<ReadPiece>> =>
  askWork(access, pathOf(piece))

/** Tries again for a minute while the server is away. */
export const markPiece = (
  access: Access,
  piece: Pick<HandedPiece, 'student' | 'item'>,
  body: WantedMark,
): Promise<Asked<Marked>> => insist(() => askWork(access, `${pathOf(piece)}/mark`, { method: 'PUT', body }))

/** Hands in for a student what came as a file or a code. It is checked as their own would be. */
export const putIn = (access: Access, item: Item, body: PutIn): Promise<Asked<HandedPiece>> =>
  insist(() => askWork(access, `/handed/${itemKey(item)}`, { method: 'POST', body }))

/** A new token for a student who has lost theirs. The old one opens nothing any more. */
export const renewSeat = (access: Access, student: string): Promise<Asked<GivenSeat>> =>
  askWork(access, `/students/${encodeURIComponent(student)}/seat`, { method: 'POST' })

/** Takes students off the list, with all their work. Who is not on it any more is no mistake. */
export const takeOff = (access: Access, students: readonly string[]): Promise<Asked<object>> =>
  askWork(access, '/students', { method: 'DELETE', body: { students } })
