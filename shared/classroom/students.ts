import { no, yes } from './class-record.ts'
import type { Change, ClassRecord } from './class-record.ts'
import { STUDENTS_MAX } from './limits.ts'
import { distinctName } from './distinct-name.ts'
import { cleanName } from './names.ts'
import { seatOf, takeSeat, withSeat } from './seats.ts'

/** The list of a class: who comes, who is called what, who goes. */

/**
 * A new student. Once clusters are formed they take a seat at once: a bot's, or that of a student who is gone
 * (`absent`). Before that they wait. The name is cleaned and made distinct.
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

/** A new name on the list alone, of a class that has ended too: somebody who hands in work needs no seat. */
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

/** Another token opens a student's place from now on. */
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

/** Chooses how long a student may let things wait before their node plays by its rules; 0: for ever. */
export function chooseStandIn(record: ClassRecord, afterS: number): Change {
  return record.phase === 'closed' ? no('This class has ended.') : yes({ ...record, standInAfterS: afterS })
}

/** Lets one browser take several seats, or no more. Seats that were taken stay. */
export function allowSharedLaptops(record: ClassRecord, allowed: boolean): Change {
  return record.phase === 'closed' ? no('This class has ended.') : yes({ ...record, sharedLaptops: allowed })
}

/** Takes a student off the roster; their seat is a bot's from now on, and their token worth nothing. */
export function removeStudent(record: ClassRecord, student: string): Change {
  if (!record.students.some(one => one.id === student)) return no('That student is not in this class.')
  const at = seatOf(record, student)
  const without = { ...record, students: record.students.filter(one => one.id !== student) }
  return yes(at === null ? without : withSeat(without, at, null))
}
