import { randomInt } from 'node:crypto'
import { cleanName, proposeName } from '#shared/classroom/names.ts'
import { hasSeat, seatOf } from '#shared/classroom/seats.ts'
import type { ClassRecord, Student } from '#shared/classroom/class-record.ts'
import { REFUSED } from '#shared/wire/messages.ts'
import { COCKPITS_MAX, STUDENTS_MAX } from '#shared/classroom/limits.ts'
import type { JoinOptions } from '#shared/wire/messages.ts'
import { fits, idOf } from '../../infra/secrets.ts'

/** Who a page belongs to, once it has joined. */
/**
 * `device` names one of an instructor's pages; '' for one that has no name. A co-instructor may do all but end the
 * class.
 */
export type Who = { role: 'host'; device: string; rank: 'host' | 'co' } | { role: 'student'; id: string }
export type Admission =
  | { ok: true; who: Who | { role: 'newcomer'; name: string } }
  | { ok: false; code: number; reason: string }

/** A join that is refused: `code` is one of `REFUSED`, the message a sentence for the page. */
export class JoinRefused extends Error {
  override name = 'JoinRefused'
  readonly code: number
  constructor(code: number, reason: string) {
    super(reason)
    this.code = code
  }
}

/**
 * Stands before the names of a co-instructor's pages. No page can choose a name with a dash: so neither rank takes the
 * other's place, or uses up its numbers.
 */
const CO_PREFIX = 'co-'

const no = (code: number, reason: string): Admission => ({ ok: false, code, reason })

/**
 * What an instructor's key is worth in a class, closed or not; null for none of its keys. `record`: null when nothing
 * personal is left of the class.
 */
export function rankOf(record: ClassRecord | null, hostSecretHash: string, key: string): 'host' | 'co' | null {
  if (fits(key, hostSecretHash)) return 'host'
  return record?.keys !== undefined && fits(key, record.keys.coHash) ? 'co' : null
}

/** The student whose seat's token this is; null for nobody who is on the list. */
export function studentOf(record: ClassRecord, token: string): Student | null {
  const student = record.students.find(one => one.id === idOf(token))
  return student !== undefined && fits(token, student.tokenHash) ? student : null
}

/** What the door asks of those who are in. */
export interface Inside {
  /** Students who are gone, and whose seat somebody else may have. */
  absent: ReadonlySet<string>
  /** The names of the instructors' pages. */
  devices: readonly string[]
  /** Whether somebody would give way in a full class. */
  makesRoom(): boolean
  /** Whether another page than the one so named has a student's place. */
  isElsewhere(student: string, load: string | undefined): boolean
}

/**
 * Whether a newcomer would see a second node. A laptop may pass to another student once the first has left, and has no
 * seat in a round.
 */
function sitsAlready(
  record: ClassRecord,
  { beside, load }: { beside?: string; load?: string },
  inside: Inside,
): boolean {
  const first = beside === undefined ? null : studentOf(record, beside)
  if (first === null || record.sharedLaptops === true) return false
  return (
    inside.isElsewhere(first.id, load) ||
    (['briefing', 'round'].includes(record.phase) && seatOf(record, first.id) !== null)
  )
}

/** Whether somebody may come into this class, and as whom. Changes nothing. */
export function admits(record: ClassRecord, hostSecretHash: string, options: JoinOptions, inside: Inside): Admission {
  if (record.phase === 'closed') return no(REFUSED.ended, 'This class has ended.')
  if (options.role === 'host') {
    const { secret, device = '' } = options
    const rank = rankOf(record, hostSecretHash, secret)
    if (rank === null) return no(REFUSED.badSecret, "This is not the instructor's key of this class.")
    const name = rank === 'co' ? CO_PREFIX + device : device
    const others = inside.devices.filter(one => one !== name && one.startsWith(CO_PREFIX) === (rank === 'co'))
    if (others.length >= COCKPITS_MAX)
      return no(REFUSED.full, `This class is open on ${COCKPITS_MAX} pages with this key. Close one, then try again.`)
    return { ok: true, who: { role: 'host', device: name, rank } }
  }
  if (options.token !== undefined) {
    const student = studentOf(record, options.token)
    if (student === null)
      return no(REFUSED.badToken, 'Your seat is not known here any more. Join again with your name.')
    // A laptop that wakes up does not put out the one that its student plays on by now. Whoever opens a page does mean
    // it.
    if (options.returns === true && inside.isElsewhere(student.id, options.load))
      return no(REFUSED.replaced, 'You opened your seat in another tab. That one has it now.')
    return { ok: true, who: { role: 'student', id: student.id } }
  }
  if (sitsAlready(record, options, inside)) return no(REFUSED.seated, 'This browser has a seat in this class already.')
  const name = cleanName(options.name.trim() === '' ? proposeName(randomInt(2 ** 32)) : options.name)
  if (!name.ok) return no(REFUSED.malformed, name.reason)
  if ((record.students.length >= STUDENTS_MAX || !hasSeat(record, inside.absent)) && !inside.makesRoom())
    return no(REFUSED.full, 'This class is full: every seat has its student. Try again after this round.')
  return { ok: true, who: { role: 'newcomer', name: name.name } }
}
