// Determines who wrote a homework code. Anyone can type any name, so a name alone never attributes a code to a student
// on the roster.

import { distinctName, findLookAlikes } from '../../classroom/distinct-name.ts'
import { NAME_LENGTH_MAX } from '../../classroom/names.ts'
import { isListed } from '../../classroom/seats.ts'
import { splitCharacters } from '../../classroom/sanitize-text.ts'
import type { HomeworkPasses } from '../../wire/homework.ts'
import type { RosterEntry } from '../../wire/work.ts'
import { compareNames, NAME_FITS, toComparable } from '../term/gradebook/name-fit.ts'
import type { Solution } from './code/solution.ts'

const TYPED_NAMESAKES_MAX = 10

/**
 * `seat`: the code contains this student's pass, the number that identifies them. `namesake`: it only has a name that
 * fits these students, best first. `new`: the name fits nobody. `freeName` is the name for a new student.
 */
export type CodeOwner =
  | { is: 'seat'; student: RosterEntry }
  | { is: 'namesake'; students: readonly RosterEntry[]; freeName: string }
  | { is: 'new'; freeName: string }

/** `name` must have been sanitised by `cleanListedName`, so it may be longer than a typed name. */
export function findCodeOwner(
  { name, pass }: Pick<Solution, 'name' | 'pass'>,
  students: readonly RosterEntry[],
  passes: HomeworkPasses,
): CodeOwner {
  const passHolder = students.find(({ id }) => pass !== null && passes[id]?.includes(pass) === true)
  if (passHolder !== undefined) return { is: 'seat', student: passHolder }
  const typed = toComparable({ name })
  const lookAlikes = new Set(findLookAlikes(name, students))
  const fits = students.map(
    student => compareNames(typed, toComparable(student)) ?? (lookAlikes.has(student) ? 'folded' : null),
  )
  const namesakes = NAME_FITS.flatMap(fit => students.filter((_, index) => fits[index] === fit))
  // Anybody can add typed namesakes, so they must not crowd out the class list.
  const typedNamesakes = new Set(namesakes.filter(student => !isListed(student)).slice(0, TYPED_NAMESAKES_MAX))
  const offered = namesakes.filter(student => isListed(student) || typedNamesakes.has(student))
  const freeName = distinctName(splitCharacters(name).slice(0, NAME_LENGTH_MAX).join('').trimEnd(), students)
  return namesakes.length === 0 ? { is: 'new', freeName } : { is: 'namesake', students: offered, freeName }
}
