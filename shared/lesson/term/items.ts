import type { Exercise } from '../../classroom/exercises.ts'
import { stops } from '../../missions/registry.ts'
import { readOccasion } from '../../wire/work.ts'
import type { HandedPiece, Item } from '../../wire/work.ts'
import { resultOf } from '../homework/result.ts'
import type { HomeworkResult, Lateness } from '../homework/result.ts'
import { isSheetId, sheetTitle } from '../sheets/ids.ts'
import type { TermText } from './words.ts'

/** Titles of items and details of submissions, for the term table. */

/** The viewer's language and text, and the class's homework, oldest first. */
export interface Naming {
  language: 'en' | 'es'
  t: TermText
  exercises: readonly Exercise[]
}

/** Returns a mission's title, or its id if this version does not have the mission. */
export const missionTitle = (id: string, { language }: Naming): string =>
  stops.find(stop => stop.id === id)?.[language].name ?? id

export function itemTitle({ kind, name }: Item, naming: Naming): string {
  if (kind === 'round') return missionTitle(name, naming)
  return isSheetId(name) ? sheetTitle(name, naming.language) : name
}

function exerciseOf({ occasion }: Item, { exercises }: Naming): Exercise | undefined {
  const when = readOccasion(occasion)
  return when !== null && 'homework' in when ? exercises.find(({ id }) => id === when.homework) : undefined
}

/** Describes when an item was assigned, e.g. `After round 3` or `Homework 2`. */
export function occasionTitle(item: Item, naming: Naming): string {
  const { t, exercises } = naming
  const when = readOccasion(item.occasion)
  const exercise = exerciseOf(item, naming)
  if (when !== null && 'round' in when) return t.after(when.round)
  return exercise === undefined ? t.someHomework : t.homework(exercises.indexOf(exercise) + 1)
}

/** Returns the occasion and the title, for a column heading in an export. */
export const fullTitle = (item: Item, naming: Naming): string =>
  `${occasionTitle(item, naming)}: ${itemTitle(item, naming)}`

/** Returns the result of a homework round, or null for a worksheet. */
export function homeworkResult({ item, handed }: HandedPiece, naming: Naming): HomeworkResult | null {
  const exercise = exerciseOf(item, naming)
  return item.kind === 'round' && exercise !== undefined ? resultOf(exercise, handed) : null
}

/**
 * Returns null if there is no due date, or for a worksheet imported from a code after the due date. That code's round
 * has better information.
 */
export function latenessOf(piece: HandedPiece, naming: Naming): Lateness['is'] | null {
  const { item, handed } = piece
  const exercise = exerciseOf(item, naming)
  if (exercise === undefined) return null
  if (item.kind === 'round') return resultOf(exercise, handed).lateness.is
  if (handed.atMs <= exercise.dueAtMs) return 'in-time'
  return handed.by === 'student' ? 'late' : null
}
