import type { RosterEntry } from '#shared/classroom/class-record.ts'
import { toPeople } from '#shared/classroom/confirmed-names.ts'
import { isListed } from '#shared/classroom/seats.ts'

/**
 * Counts the two kinds of names, if the roster has both. Its length is then not the size of the class: a student who
 * typed a name is also on the class list, until an instructor confirms it. Returns null if there is only one kind.
 */
export function countMixedRoster(students: readonly RosterEntry[]): { listed: number; unverified: number } | null {
  const listed = students.filter(isListed).length
  const unverified = toPeople(students).length - listed
  return listed === 0 || unverified === 0 ? null : { listed, unverified }
}
