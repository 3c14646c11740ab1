import { distinctName } from '../../classroom/distinct-name.ts'
import type { Passes } from '../../wire/homework.ts'
import type { Solution } from './code/solution.ts'

/**
 * Determines who wrote a homework code. Anyone can type any name, so a name alone never attributes a code to a student
 * on the roster.
 */

export interface Listed {
  id: string
  name: string
}

/**
 * `seat`: the code has this student's pass. `namesake`: it only has their name or a look-alike, and `freeName` is a
 * distinct variant. `new`: nobody has that name.
 */
export type Owner =
  | { is: 'seat'; student: Listed }
  | { is: 'namesake'; student: Listed; free: string }
  | { is: 'new'; free: string }

/** `name` must have been sanitised by `cleanName`. */
export function ownerOf(
  { name, pass }: Pick<Solution, 'name' | 'pass'>,
  students: readonly Listed[],
  passes: Passes,
): Owner {
  const seated = students.find(({ id }) => passes[id] === pass)
  if (seated !== undefined) return { is: 'seat', student: seated }
  const namesake = students.find(one => distinctName(name, [one.name]) !== name)
  const free = distinctName(
    name,
    students.map(one => one.name),
  )
  return namesake === undefined ? { is: 'new', free } : { is: 'namesake', student: namesake, free }
}
