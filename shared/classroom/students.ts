import { no, yes } from './class-record.ts'
import type { Change, ClassRecord } from './class-record.ts'
import { STUDENTS_MAX } from './limits.ts'
import { distinctName } from './distinct-name.ts'
import { cleanName } from './names.ts'
import { seatOf, takeSeat, withSeat } from './seats.ts'

/** Updates to the roster of a class. */

/**
 * Adds a student to the roster, under a sanitised and distinct name. If clusters exist, the student immediately takes a
 * bot's seat or an `absent` student's.
 */
export function joinClass(
  record: ClassRecord,
  id: string,
  rawName: string,
  tokenHash: string,
  absent?: ReadonlySet<string>,
): Change {
  if (record.phase === 'closed') return no('This class has ended.')
  const listed = listStudent(record, id, rawName, tokenHash)
  return !listed.ok || record.clusters.length === 0 ? listed : takeSeat(listed.record, id, absent)
}

/** Adds a student to the roster without a seat, even if the class has ended. Submitting work needs no seat. */
export function listStudent(record: ClassRecord, id: string, rawName: string, tokenHash: string): Change {
  const cleaned = cleanName(rawName)
  if (!cleaned.ok) return cleaned
  if (record.students.length >= STUDENTS_MAX) return no('This class is full.')
  const name = distinctName(
    cleaned.name,
    record.students.map(one => one.name),
  )
  return yes({ ...record, students: [...record.students, { id, name, tokenHash }] })
}

/** Replaces a student's token, which invalidates the old one. */
export function renewToken(record: ClassRecord, student: string, tokenHash: string): Change {
  if (!record.students.some(one => one.id === student)) return no('That student is not in this class.')
  return yes({ ...record, students: record.students.map(one => (one.id === student ? { ...one, tokenHash } : one)) })
}

export function renameStudent(record: ClassRecord, student: string, rawName: string): Change {
  const cleaned = cleanName(rawName)
  if (!cleaned.ok) return cleaned
  if (!record.students.some(one => one.id === student)) return no('That student is not in this class.')
  const name = distinctName(
    cleaned.name,
    record.students.filter(one => one.id !== student).map(one => one.name),
  )
  return yes({ ...record, students: record.students.map(one => (one.id === student ? { ...one, name } : one)) })
}

/** Sets the seconds of inactivity after which a bot stands in for a student. 0 means never. */
export function chooseStandIn(record: ClassRecord, afterS: number): Change {
  return record.phase === 'closed' ? no('This class has ended.') : yes({ ...record, standInAfterS: afterS })
}

/** Sets whether one browser may take several seats. Seats that are already taken are unaffected. */
export function allowSharedLaptops(record: ClassRecord, allowed: boolean): Change {
  return record.phase === 'closed' ? no('This class has ended.') : yes({ ...record, sharedLaptops: allowed })
}

/** Removes a student from the roster. A bot takes their seat, and their token becomes invalid. */
export function removeStudent(record: ClassRecord, student: string): Change {
  if (!record.students.some(one => one.id === student)) return no('That student is not in this class.')
  const at = seatOf(record, student)
  const without = { ...record, students: record.students.filter(one => one.id !== student) }
  return yes(at === null ? without : withSeat(without, at, null))
}
