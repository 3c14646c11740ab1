import type { RosterEntry } from '#shared/classroom/class-record.ts'
import { isListed } from '#shared/classroom/seats.ts'

/**
 * Counts the two kinds of names, if the roster has both. Its length is then not the size of the class: a student who
 * typed a name is also on the class list, until an instructor merges the two. Returns null if there is only one kind.
 */
export function countMixedRoster(students: readonly RosterEntry[]): { listed: number; unverified: number } | null {
  const listed = students.filter(isListed).length
  return listed === 0 || listed === students.length ? null : { listed, unverified: students.length - listed }
}
