// Anybody with the class code can add typed names, so one script can fill the roster. A name therefore begins as
// provisional: it has nothing to lose, and makes room for a newcomer when the roster is full. It is established, and
// then never evicted, once its student plays or saves work. A script can do that too, so the established names have a
// lower limit than the roster. Beyond it a new student can play, but saves no work until an instructor removes names.

import { acceptChange, rejectChange } from './class-record.ts'
import type { ClassChange, ClassRecord, RosterEntry, Student } from './class-record.ts'
import { ESTABLISHED_NAMES_MAX, STUDENTS_MAX, TYPED_NAMES_MAX } from './limits.ts'
import { isListed } from './seats.ts'
import { hasPersonalLink } from './tokens.ts'

/** Tests whether a student has neither played nor saved work, and no merge or personal link has confirmed them. */
export const isProvisional = (student: Student): boolean =>
  student.isProvisional === true && student.otherTokens === undefined && !hasPersonalLink(student)

const typedNamesOf = ({ students }: ClassRecord): Student[] => students.filter(student => !isListed(student))

/** Tests whether the roster has as many typed names as it can hold. */
export const areTypedNamesFull = (record: ClassRecord): boolean => typedNamesOf(record).length >= TYPED_NAMES_MAX

/** Tests whether no further name can be established. */
export const areEstablishedNamesFull = (record: ClassRecord): boolean =>
  typedNamesOf(record).filter(student => !isProvisional(student)).length >= ESTABLISHED_NAMES_MAX

/** Protects a student from eviction. Changes nothing unless they are provisional. */
export function establishName(record: ClassRecord, id: string): ClassChange {
  const student = record.students.find(entry => entry.id === id)
  if (student === undefined || !isProvisional(student)) return acceptChange(record)
  if (areEstablishedNamesFull(record)) return rejectChange({ code: 'too-many-names' })
  const { isProvisional: _provisional, ...established } = student
  return acceptChange({ ...record, students: record.students.map(entry => (entry === student ? established : entry)) })
}

/**
 * Returns the provisional names that may make room in a full roster, in the order of eviction, or none if it has room.
 * The oldest go first, since the newest may be about to save. The first class-full goes last: it came before any flood.
 */
export function findEvictableNames(record: ClassRecord): Student[] {
  const typed = typedNamesOf(record)
  if (typed.length < TYPED_NAMES_MAX) return []
  return [...typed.slice(STUDENTS_MAX), ...typed.slice(0, STUDENTS_MAX)].filter(isProvisional)
}

/** Names came in bulk if this many arrived in this time. A large class can do that too, so an instructor decides. */
const BULK = { names: 30, withinMs: 30_000 }

/** Returns the typed names that came in bulk, in joining order, except those that an instructor has confirmed. */
export function findBulkNames(roster: readonly RosterEntry[]): RosterEntry[] {
  const typed = roster.filter(
    entry => (entry.joinedBy === 'game' || entry.joinedBy === 'work') && !hasPersonalLink(entry) && !entry.browserCount,
  )
  const bulk = new Set<RosterEntry>()
  for (const [index, first] of typed.entries()) {
    const spanMs = (typed[index + BULK.names - 1]?.joinedAtMs ?? Infinity) - (first.joinedAtMs ?? -Infinity)
    if (spanMs <= BULK.withinMs) for (const entry of typed.slice(index, index + BULK.names)) bulk.add(entry)
  }
  return [...bulk]
}
