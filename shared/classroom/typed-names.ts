// Anybody with the class code can add typed names, so one script can fill the roster. A name therefore begins as
// provisional: it has nothing to lose, and makes room for a newcomer when the roster is full. It is established, and
// then never evicted, once its student plays or saves work. A script can do that too, so the established names have a
// lower limit than the roster. Beyond it a new student can play, but saves no work until an instructor removes some.
// The earliest names, up to that limit, are established even if later names reached it first.

import { findBulkNames } from './bulk-names.ts'
import { acceptChange, rejectChange } from './class-record.ts'
import type { ClassChange, ClassRecord, Student } from './class-record.ts'
import { ESTABLISHED_NAMES_MAX, STUDENTS_MAX, TYPED_NAMES_MAX } from './limits.ts'
import { isListed } from './seats.ts'
import { hasPersonalLink } from './tokens.ts'

/** Tests whether a student has neither played nor saved work, and no merge or personal link has confirmed them. */
export const isProvisional = (student: Student): boolean =>
  student.isProvisional === true && student.otherTokens === undefined && !hasPersonalLink(student)

const typedNamesOf = ({ students }: ClassRecord): Student[] => students.filter(student => !isListed(student))

/** Tests whether the roster has as many typed names as it can hold. */
export const areTypedNamesFull = (record: ClassRecord): boolean => typedNamesOf(record).length >= TYPED_NAMES_MAX

/** Returns the number of typed names on the roster that came before a typed name, and 0 for anybody else. */
export const rankOf = (record: ClassRecord, id: string | null): number =>
  Math.max(
    0,
    typedNamesOf(record).findIndex(student => student.id === id),
  )

/** Tests whether the established names are at their limit. The first class-full counts even while it is provisional. */
export const areEstablishedNamesFull = (record: ClassRecord): boolean =>
  typedNamesOf(record).filter((student, rank) => rank < STUDENTS_MAX || !isProvisional(student)).length >=
  ESTABLISHED_NAMES_MAX

/** Tests whether the limit on established names has room for a provisional name. */
export const canBeEstablished = (record: ClassRecord, id: string): boolean =>
  rankOf(record, id) < ESTABLISHED_NAMES_MAX || !areEstablishedNamesFull(record)

/** Protects a student from eviction. Changes nothing unless they are provisional. */
export function establishName(record: ClassRecord, id: string): ClassChange {
  const student = record.students.find(entry => entry.id === id)
  if (student === undefined || !isProvisional(student)) return acceptChange(record)
  if (!canBeEstablished(record, id)) return rejectChange({ code: 'too-many-names' })
  const { isProvisional: _provisional, ...established } = student
  return acceptChange({ ...record, students: record.students.map(entry => (entry === student ? established : entry)) })
}

/**
 * Returns the provisional names that may make room in a full roster, in the order of eviction, or none if it has room.
 * The oldest go first, since the newest may be about to save. The first class-full goes only if no later name can.
 * If more names than a class holds arrived at once, the first class-full and all names before that flood stay.
 */
export function findEvictableNames(record: ClassRecord): Student[] {
  const typed = typedNamesOf(record)
  if (typed.length < TYPED_NAMES_MAX) return []
  const [firstOfFlood] = findBulkNames(typed, new Set()).find(({ length }) => length > STUDENTS_MAX) ?? []
  const earlierCount = Math.max(STUDENTS_MAX, rankOf(record, firstOfFlood?.id ?? null))
  const later = typed.slice(earlierCount).filter(isProvisional)
  return later.length > 0 || firstOfFlood !== undefined ? later : typed.filter(isProvisional)
}
