import { distinctName } from '../../classroom/distinct-name.ts'
import type { Passes } from '../../wire/homework.ts'
import type { Solution } from './code/solution.ts'

/** Whose a code is. Anybody can type any name, so a name alone never leads to a student who is on the list. */

export interface Listed {
  id: string
  name: string
}

/**
 * `seat`: it was made on this student's seat. `namesake`: it only bears their name, or one that looks like it; `free`
 * is that name made distinct. `new`: nobody is called so.
 */
export type Owner =
  | { is: 'seat'; student: Listed }
  | { is: 'namesake'; student: Listed; free: string }
  | { is: 'new'; free: string }

/** `name`: as `cleanName` gives it. */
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
