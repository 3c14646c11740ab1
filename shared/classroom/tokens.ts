// Decides which tokens sign a browser in as a student. A student who has a personal link is signed in by that link
// only. The tokens of records that were merged into theirs are stored, so that their browsers can be told what to do,
// but they are not valid. Because the rule is applied on reading, it also covers merges that are already stored.

import { acceptChange } from './class-record.ts'
import type { ClassChange, ClassRecord, RosterEntry, StoredToken, Student } from './class-record.ts'
import { isListed } from './seats.ts'

/** Maximum number of further tokens of one student: a new browser in every week of a term. The oldest are dropped. */
const OTHER_TOKENS_MAX = 20

/** Tests whether a student is on the class list, or has a typed name for which an instructor has made a link. */
export const hasPersonalLink = (student: RosterEntry & Pick<Student, 'renewals'>): boolean =>
  isListed(student) || student.isLinkUsed !== undefined || student.renewals !== undefined

/** Ranks how well a record is identified: by the class list (2), by a personal link (1) or by a typed name (0). */
export const identityRankOf = (student: RosterEntry): number =>
  Number(isListed(student)) + Number(hasPersonalLink(student))

const storedTokensOf = ({ id, tokenHash, otherTokens = [] }: Student): StoredToken[] => [
  ...otherTokens,
  { id, tokenHash },
]

/** Returns the tokens of the records that were merged into this student. */
export const mergedTokensOf = ({ id, otherTokens = [] }: Student): StoredToken[] =>
  otherTokens.filter(token => token.id !== id)

/** Returns the tokens that authenticate a student. */
export function validTokensOf(student: Student): StoredToken[] {
  if (!hasPersonalLink(student)) return storedTokensOf(student)
  // Version 1.0 let a typed name take over a list key in a merge. Its token is not a personal link.
  if ((student.joinedBy ?? 'list') !== 'list' && student.renewals === undefined) return []
  return storedTokensOf(student).filter(({ id }) => id === student.id)
}

/** Returns `target` with the tokens of `source`. If there are too many, merged tokens are dropped before its own. */
export function withMergedTokens(target: Student, source: Student): Student {
  const own = target.otherTokens?.filter(({ id }) => id === target.id) ?? []
  return {
    ...target,
    otherTokens: [...mergedTokensOf(target), ...storedTokensOf(source), ...own].slice(-OTHER_TOKENS_MAX),
  }
}

/** Returns the hash of the token in a student's personal link, which depends on their id and `renewals`. */
export type LinkHasher = (student: Student) => string

/** Gives a student a new personal link, and invalidates all their other tokens. */
export function withRenewedLink(student: Student, hashOf: LinkHasher): Student {
  const renewed = {
    ...student,
    ...(!hasPersonalLink(student) && { isLinkUsed: false }),
    otherTokens: mergedTokensOf(student),
    renewals: (student.renewals ?? 0) + 1,
  }
  return { ...renewed, tokenHash: hashOf(renewed) }
}

/** Makes the link that `hashOf` gives valid beside the earlier ones. Returns `student` itself if it already is. */
export function withCurrentLink(student: Student, hashOf: LinkHasher): Student {
  const valid = validTokensOf(student)
  if (valid.length === 0) return withRenewedLink(student, hashOf)
  const tokenHash = hashOf(student)
  if (valid.some(token => token.tokenHash === tokenHash)) return student
  return { ...student, tokenHash, otherTokens: storedTokensOf(student).slice(-OTHER_TOKENS_MAX) }
}

/**
 * Ends all access that an instructor's key can give. It renews every personal link and homework pass. A merged typed
 * name gets a link instead of its tokens, because either side of the merge may be the thief's. Other typed names keep
 * their one token, which only their own browser has received.
 */
export const renewAllLinks = (record: ClassRecord, hashOf: LinkHasher): ClassRecord => ({
  ...record,
  renewals: (record.renewals ?? 0) + 1,
  students: record.students.map(student =>
    hasPersonalLink(student) || mergedTokensOf(student).length > 0 ? withRenewedLink(student, hashOf) : student,
  ),
})

/** Tests whether the student has a personal link of which no use has been recorded. False for the trial student. */
export const isFirstLinkUse = ({ students }: ClassRecord, id: string): boolean =>
  students.some(student => student.id === id && hasPersonalLink(student) && !student.isLinkUsed && !student.isTrial)

/** Records that a student has signed in with their personal link. Changes nothing after the first time. */
export function recordLinkUse(record: ClassRecord, id: string): ClassChange {
  if (!isFirstLinkUse(record, id)) return acceptChange(record)
  const students = record.students.map(student => (student.id === id ? { ...student, isLinkUsed: true } : student))
  return acceptChange({ ...record, students })
}
