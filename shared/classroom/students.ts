// Updates to the roster of a class.

import { rejectChange, acceptChange } from './class-record.ts'
import type { ClassChange, ClassRecord } from './class-record.ts'
import { STUDENTS_MAX } from './limits.ts'
import { distinctName } from './distinct-name.ts'
import { cleanName } from './names.ts'
import { seatOf, takeSeat, withSeat } from './seats.ts'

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
): ClassChange {
  if (record.phase === 'closed') return rejectChange({ code: 'class-ended' })
  const added = addToRoster(record, id, rawName, tokenHash)
  return !added.ok || record.clusters.length === 0 ? added : takeSeat(added.record, id, absent)
}

/** Adds a student to the roster without a seat, even if the class has ended. Submitting work needs no seat. */
export function addToRoster(record: ClassRecord, id: string, rawName: string, tokenHash: string): ClassChange {
  const cleaned = cleanName(rawName)
  if (!cleaned.ok) return cleaned
  if (record.students.length >= STUDENTS_MAX) return rejectChange({ code: 'class-full' })
  const name = distinctName(
    cleaned.name,
    record.students.map(entry => entry.name),
  )
  return acceptChange({ ...record, students: [...record.students, { id, name, tokenHash }] })
}

/** Replaces a student's token, which invalidates the old one. */
export function renewToken(record: ClassRecord, student: string, tokenHash: string): ClassChange {
  if (!record.students.some(entry => entry.id === student)) return rejectChange({ code: 'student-not-found' })
  return acceptChange({
    ...record,
    students: record.students.map(entry => (entry.id === student ? { ...entry, tokenHash } : entry)),
  })
}

export function renameStudent(record: ClassRecord, student: string, rawName: string): ClassChange {
  const cleaned = cleanName(rawName)
  if (!cleaned.ok) return cleaned
  if (!record.students.some(entry => entry.id === student)) return rejectChange({ code: 'student-not-found' })
  const name = distinctName(
    cleaned.name,
    record.students.filter(entry => entry.id !== student).map(entry => entry.name),
  )
  return acceptChange({
    ...record,
    students: record.students.map(entry => (entry.id === student ? { ...entry, name } : entry)),
  })
}

/** Sets the seconds of inactivity after which a bot stands in for a student. 0 means never. */
export function setStandInDelay(record: ClassRecord, afterS: number): ClassChange {
  return record.phase === 'closed'
    ? rejectChange({ code: 'class-ended' })
    : acceptChange({ ...record, standInAfterS: afterS })
}

/** Sets whether one browser may take several seats. Seats that are already taken are unaffected. */
export function allowSharedLaptops(record: ClassRecord, allowed: boolean): ClassChange {
  return record.phase === 'closed'
    ? rejectChange({ code: 'class-ended' })
    : acceptChange({ ...record, sharedLaptops: allowed })
}

/** Removes a student from the roster. A bot takes their seat, and their token becomes invalid. */
export function removeStudent(record: ClassRecord, student: string): ClassChange {
  if (!record.students.some(entry => entry.id === student)) return rejectChange({ code: 'student-not-found' })
  const location = seatOf(record, student)
  const without = { ...record, students: record.students.filter(entry => entry.id !== student) }
  return acceptChange(location === null ? without : withSeat(without, location, null))
}
