// The trial student lets an instructor play a node of their own class. It is on the roster with a personal link, so
// every admission policy lets it in, but the roster that instructors see and grade leaves it out. It exists only while
// the class is otherwise empty: the first real student to connect removes it. Its rounds do not count, so they add no
// absences, mistakes or records to the class's results.

import { acceptChange, rejectChange } from './class-record.ts'
import type { ClassChange, ClassRecord, Student } from './class-record.ts'
import { distinctName, nameFields } from './distinct-name.ts'
import { cleanName } from './names.ts'
import { withCurrentLink } from './tokens.ts'
import type { LinkHasher } from './tokens.ts'

export const findTrialStudent = ({ students }: ClassRecord): Student | undefined =>
  students.find(({ isTrial }) => isTrial)

/** Returns the roster without the trial student. */
export const realStudentsOf = ({ students }: ClassRecord): Student[] => students.filter(({ isTrial }) => !isTrial)

/** Tests whether the class has a trial student, and no other student is connected. */
export function isInTrial(record: ClassRecord, connectedIds: ReadonlySet<string>): boolean {
  const trial = findTrialStudent(record)
  return trial !== undefined && [...connectedIds].every(id => id === trial.id)
}

/**
 * Adds the trial student unless the class has one, and makes the link that `hashOf` gives valid for it. Refused while a
 * student is connected, and during a round that counts.
 */
export function addTrialStudent(
  record: ClassRecord,
  { id, name }: Pick<Student, 'id' | 'name'>,
  hashOf: LinkHasher,
  connectedIds: ReadonlySet<string>,
): ClassChange {
  if (record.phase === 'closed') return rejectChange({ code: 'class-ended' })
  if (isInTrial(record, connectedIds)) {
    const students = record.students.map(student => (student.isTrial ? withCurrentLink(student, hashOf) : student))
    return acceptChange({ ...record, students })
  }
  if (connectedIds.size > 0 || record.phase === 'round') return rejectChange({ code: 'trial-unavailable' })
  const cleaned = cleanName(name)
  if (!cleaned.ok) return cleaned
  const names = nameFields(distinctName(cleaned.name, record.students))
  const trial: Student = { id, ...names, tokenHash: '', renewals: 0, isTrial: true }
  return acceptChange({ ...record, students: [...record.students, { ...trial, tokenHash: hashOf(trial) }] })
}
