// Updates to the roster of a class.

import { rejectChange, acceptChange } from './class-record.ts'
import type { ClassChange, ClassRecord, RosterEntry, StoredToken, Student } from './class-record.ts'
import { STUDENTS_MAX } from './limits.ts'
import { distinctName } from './distinct-name.ts'
import { cleanName } from './names.ts'
import { reassignSeatings } from './seatings.ts'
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

/** Maximum number of further tokens of one student: a new browser in every week of a term. The oldest are dropped. */
const OTHER_TOKENS_MAX = 20

/** Returns all tokens that authenticate a student, oldest first. */
export const tokensOf = ({ id, tokenHash, otherTokens = [] }: Student): StoredToken[] => [
  ...otherTokens,
  { id, tokenHash },
]

/** Points a student's claim on `from` at `into`. Drops it if `into` is null or is that student. */
function redirectClaim(student: Student, from: string, into: string | null): Student {
  const { claims, ...rest } = student
  if (claims !== from) return student
  return into === null || into === student.id ? rest : { ...rest, claims: into }
}

/**
 * Merges two records of one student. `into` keeps its id, name and list key, and takes the list key of `from` only if
 * it has none. The tokens of both stay valid and authenticate `into`. The past seats of `from` become those of `into`,
 * and so does the current one, in which case a bot takes the seat that `into` had. The caller moves the work.
 */
export function mergeStudents(record: ClassRecord, from: string, into: string): ClassChange {
  const source = record.students.find(({ id }) => id === from)
  const target = record.students.find(({ id }) => id === into)
  if (source === undefined || target === undefined) return rejectChange({ code: 'student-not-found' })
  if (source === target) return rejectChange({ code: 'merge-with-self' })
  const listKey = target.listKey ?? source.listKey
  const { claims: _, ...unclaimed } = target
  const merged: Student = {
    ...(listKey === undefined ? target : { ...unclaimed, listKey }),
    otherTokens: [...(target.otherTokens ?? []), ...tokensOf(source)].slice(-OTHER_TOKENS_MAX),
  }
  const students = record.students
    .filter(student => student !== source)
    .map(student => redirectClaim(student === target ? merged : student, from, into))
  const hasSeat = seatOf(record, from) !== null
  const clusters = record.clusters.map(cluster => ({
    ...cluster,
    seats: cluster.seats.map(occupant => (occupant === from ? into : occupant === into && hasSeat ? null : occupant)),
  }))
  return acceptChange(reassignSeatings({ ...record, students, clusters }, from, into))
}

/** Returns what instructors may see of a student. */
export function toRosterEntry({ id, name, listKey, joinedBy, joinedAtMs, claims }: Student): RosterEntry {
  return {
    id,
    name,
    ...(listKey !== undefined && { listKey }),
    ...(joinedBy !== undefined && { joinedBy }),
    ...(joinedAtMs !== undefined && { joinedAtMs }),
    ...(claims !== undefined && { claims }),
  }
}
