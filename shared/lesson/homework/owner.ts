// Determines who wrote a homework code. Anyone can type any name, so a name alone never attributes a code to a student
// on the roster.

import { distinctName, findLookAlikes } from '../../classroom/distinct-name.ts'
import type { HomeworkPasses } from '../../wire/homework.ts'
import type { Solution } from './code/solution.ts'

export interface RosterEntry {
  id: string
  name: string
}

/**
 * `seat`: the code contains this student's pass, the number that identifies them. `namesake`: it only has their name or
 * a look-alike, and `freeName` is a distinct variant. `new`: nobody has that name.
 */
export type CodeOwner =
  | { is: 'seat'; student: RosterEntry }
  | { is: 'namesake'; student: RosterEntry; freeName: string }
  | { is: 'new'; freeName: string }

/** `name` must have been sanitised by `cleanListedName`. */
export function findCodeOwner(
  { name, pass }: Pick<Solution, 'name' | 'pass'>,
  students: readonly RosterEntry[],
  passes: HomeworkPasses,
): CodeOwner {
  const passHolder = students.find(({ id }) => pass !== null && passes[id]?.includes(pass) === true)
  if (passHolder !== undefined) return { is: 'seat', student: passHolder }
  const [namesake] = findLookAlikes(name, students)
  const freeName = distinctName(
    name,
    students.map(student => student.name),
  )
  return namesake === undefined ? { is: 'new', freeName } : { is: 'namesake', student: namesake, freeName }
}
