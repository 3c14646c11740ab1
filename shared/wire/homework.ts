// HTTP types and helpers for homework. An exercise is submitted as several pieces of work: one for its round and one
// for each worksheet.

import type { Exercise } from '../classroom/exercises.ts'
import type { GradingScale } from '../classroom/grading-scale.ts'
import { formatOccasion } from './work.ts'
import type { WorkItem } from './work.ts'

/**
 * Returns the item for an exercise's round. Its content is a homework code (`shared/lesson/homework/code`) without
 * worksheets.
 */
export const roundItemOf = ({ id, mission }: Exercise): WorkItem => ({
  kind: 'round',
  name: mission,
  occasion: formatOccasion({ homework: id }),
})

export const sheetItemOf = ({ id }: Exercise, sheet: string): WorkItem => ({
  kind: 'sheet',
  name: sheet,
  occasion: formatOccasion({ homework: id }),
})

/** Returns the items of an exercise: its round, and then its worksheets. */
export const exerciseItemsOf = (exercise: Exercise): [WorkItem, ...WorkItem[]] => [
  roundItemOf(exercise),
  ...exercise.sheets.map(sheet => sheetItemOf(exercise, sheet)),
]

/**
 * A secret number for one student and one exercise, known only to that student and the instructors. In a homework code
 * it identifies the author, which a typed name cannot do reliably.
 */
export type HomeworkPass = number

/** An exercise as anyone with its URL sees it. `title` is the title of the class. */
export interface PublicExercise {
  title: string
  exercise: Exercise
  /** Absent if the class has the default. */
  scale?: GradingScale | undefined
}

/** A student's name on the roster and their pass. */
export interface OwnPass {
  name: string
  pass: HomeworkPass
}

/** The passes for one exercise, by student id: one for each of the student's tokens. For instructors only. */
export type HomeworkPasses = { readonly [student: string]: readonly HomeworkPass[] }

/**
 * The fields that may change after an exercise is assigned. Changing any other would invalidate existing homework
 * codes.
 */
export type ExerciseChange = Pick<Exercise, 'dueAtMs'>

/** Returns the root-relative URL of an exercise. */
export const exercisePath = (code: string, { id }: Pick<Exercise, 'id'>): string =>
  `/homework?class=${code}&exercise=${id}`

/** Returns true if the item is the exercise's round or one of its worksheets. */
export const belongsToExercise = ({ id }: Pick<Exercise, 'id'>, { occasion }: WorkItem): boolean =>
  occasion === formatOccasion({ homework: id })
