// Who may enter a class. One policy holds for the game and for work.

import { acceptChange } from './class-record.ts'
import type { AdmissionPolicy, ClassChange, ClassRecord, RosterEntry, Student } from './class-record.ts'
import type { ServerError } from './errors.ts'
import { hasPersonalLink } from './tokens.ts'

/** Returns the policy of a class. A class list that version 1.1 closed counts as `locked`. */
export const admissionOf = ({ admission, isListClosed }: ClassRecord): AdmissionPolicy =>
  admission ?? (isListClosed === true ? 'locked' : 'open')

/**
 * Sets the policy, also in a class that has ended. It deletes no name, token or work, so it can always be undone. The
 * caller disconnects the students who are no longer admitted.
 */
export function setAdmission(
  { isListClosed: _closed, ...record }: ClassRecord,
  admission: AdmissionPolicy,
): ClassChange {
  const students =
    admission === 'open' ? record.students.map(({ isGuest: _isGuest, ...student }) => student) : record.students
  return acceptChange({ ...record, admission, students })
}

/** Returns why the class takes no new typed name, or null if it does. */
export function newNameRefusal(record: ClassRecord): ServerError | null {
  const admission = admissionOf(record)
  return admission === 'open' ? null : { code: admission === 'locked' ? 'class-locked' : 'link-required' }
}

/** Tests whether the policy lets a student on the roster sign in. */
export const isAdmitted = (record: ClassRecord, student: RosterEntry): boolean =>
  admissionOf(record) !== 'links' || hasPersonalLink(student)

/** Tests whether a student may only play: they are a guest whom no merge or personal link has confirmed. */
export const isBarredFromWork = (student: Student): boolean =>
  student.isGuest === true && student.otherTokens === undefined && student.renewals === undefined
