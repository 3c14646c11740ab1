// Titles of assigned items (worksheets and homework rounds) and details of their submissions, for the table of results
// over the school term.

import type { Exercise } from '../../classroom/exercises.ts'
import { parseOccasion } from '../../wire/work.ts'
import type { SubmittedPiece, WorkItem } from '../../wire/work.ts'
import { homeworkResultOf, latenessAt } from '../homework/result.ts'
import type { HomeworkResult, Lateness } from '../homework/result.ts'
import { missionHeading } from '../mission-heading.ts'
import { isSheetId, sheetTitle } from '../sheets/ids.ts'
import type { TermText } from './text.ts'

/** The viewer's language and text, and the class's homework, oldest first. */
export interface LabelContext {
  language: 'en' | 'es'
  t: TermText
  exercises: readonly Exercise[]
}

export function itemTitle({ kind, name }: WorkItem, context: LabelContext): string {
  if (kind === 'round') return missionHeading(name).name
  return isSheetId(name) ? sheetTitle(name) : name
}

function exerciseOf({ occasion }: WorkItem, { exercises }: LabelContext): Exercise | undefined {
  const when = parseOccasion(occasion)
  return when !== null && 'homework' in when ? exercises.find(({ id }) => id === when.homework) : undefined
}

/** Describes when an item was assigned, e.g. `After round 3` or `Homework 2`. */
export function occasionTitle(item: WorkItem, context: LabelContext): string {
  const { t, exercises } = context
  const when = parseOccasion(item.occasion)
  const exercise = exerciseOf(item, context)
  if (when !== null && 'round' in when) return t.after(when.round)
  return exercise === undefined ? t.someHomework : t.homework(exercises.indexOf(exercise) + 1)
}

/** Returns the occasion and the title, for a column heading in an export. */
export const fullTitle = (item: WorkItem, context: LabelContext): string =>
  `${occasionTitle(item, context)}: ${itemTitle(item, context)}`

/** Returns the result of a homework round, or null for a worksheet. */
export function homeworkResult({ item, submission }: SubmittedPiece, context: LabelContext): HomeworkResult | null {
  const exercise = exerciseOf(item, context)
  return item.kind === 'round' && exercise !== undefined ? homeworkResultOf(exercise, submission) : null
}

/**
 * Returns whether a submission was on time. Returns null if there is no due date, or for a worksheet that an instructor
 * imported from a homework code after the due date. In that case only the round from the same code records when the
 * work was done.
 */
export function latenessOf(piece: SubmittedPiece, context: LabelContext): Lateness['is'] | null {
  const { item, submission } = piece
  const exercise = exerciseOf(item, context)
  if (exercise === undefined) return null
  if (item.kind === 'round') return homeworkResultOf(exercise, submission).lateness.is
  const { is } = latenessAt(exercise.dueAtMs, submission)
  return is === 'in-time' || submission.by === 'student' ? is : null
}
