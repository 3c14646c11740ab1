import type { Exercise } from '../../classroom/exercises.ts'
import { stops } from '../../missions/registry.ts'
import { readOccasion } from '../../wire/work.ts'
import type { HandedPiece, Item } from '../../wire/work.ts'
import { resultOf } from '../homework/result.ts'
import type { HomeworkResult, Lateness } from '../homework/result.ts'
import { isSheetId, sheetTitle } from '../sheets/ids.ts'
import type { TermWords } from './words.ts'

/** What the table says of an item, and of a piece besides its mark. */

/** All that this takes: the reader's language, and the class's homework, the oldest first. */
export interface Naming {
  language: 'en' | 'es'
  words: TermWords
  exercises: readonly Exercise[]
}

/** A mission that this version does not have is called by its id. */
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

/** When it was set: `After round 3`, `Homework 2`. */
export function occasionTitle(item: Item, naming: Naming): string {
  const { words, exercises } = naming
  const when = readOccasion(item.occasion)
  const exercise = exerciseOf(item, naming)
  if (when !== null && 'round' in when) return words.after(when.round)
  return exercise === undefined ? words.someHomework : words.homework(exercises.indexOf(exercise) + 1)
}

/** Both, for the heading of a column in a file. */
export const fullTitle = (item: Item, naming: Naming): string =>
  `${occasionTitle(item, naming)}: ${itemTitle(item, naming)}`

/** Of a round that was played as homework; null for a sheet. */
export function homeworkResult({ item, handed }: HandedPiece, naming: Naming): HomeworkResult | null {
  const exercise = exerciseOf(item, naming)
  return item.kind === 'round' && exercise !== undefined ? resultOf(exercise, handed) : null
}

/** Null for what has no last day, and for a sheet that came by code after it: the round of that code says more. */
export function latenessOf(piece: HandedPiece, naming: Naming): Lateness['is'] | null {
  const { item, handed } = piece
  const exercise = exerciseOf(item, naming)
  if (exercise === undefined) return null
  if (item.kind === 'round') return resultOf(exercise, handed).lateness.is
  if (handed.atMs <= exercise.dueAtMs) return 'in-time'
  return handed.by === 'student' ? 'late' : null
}
