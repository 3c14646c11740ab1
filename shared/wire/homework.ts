import type { Exercise } from '../classroom/exercises.ts'
import { occasionOf } from './work.ts'
import type { Item } from './work.ts'

/** Homework between page and server. It is handed in as pieces of work: one for its round, one for each worksheet. */

/** The content of this item is a code (`shared/lesson/homework/code`), without worksheets. */
export const roundItemOf = ({ id, mission }: Exercise): Item => ({
  kind: 'round',
  name: mission,
  occasion: occasionOf({ homework: id }),
})

export const sheetItemOf = ({ id }: Exercise, sheet: string): Item => ({
  kind: 'sheet',
  name: sheet,
  occasion: occasionOf({ homework: id }),
})

/**
 * A number that the server tells only to one student and to the instructors, for one exercise. In a code it shows from
 * whose seat that comes, which a typed name cannot.
 */
export type Pass = number

/** For whoever has its address. `title`: of the class. */
export interface OpenedExercise {
  title: string
  exercise: Exercise
}

/** For a student: their name on the list, and their pass. */
export interface OwnPass {
  name: string
  pass: Pass
}

/** For an instructor: the pass of each student for one exercise, by their id. */
export type Passes = { readonly [student: string]: Pass }

/** What may change of an exercise that is set. All else would make it another one, for which no code was made. */
export type ExerciseChange = Pick<Exercise, 'dueAtMs'> | Pick<Exercise, 'par'>

/** The address of an exercise, from the top of the site. */
export const exercisePath = (code: string, { id }: Pick<Exercise, 'id'>): string =>
  `/homework?class=${code}&exercise=${id}`

/** Whether an item is the round of an exercise, or one of its worksheets. */
export const isPieceOf = ({ id }: Pick<Exercise, 'id'>, { occasion }: Item): boolean =>
  occasion === occasionOf({ homework: id })
