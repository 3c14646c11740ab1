import type { WantedExercise } from '#shared/classroom/exercises.ts'
import { isSheetId, sheetTitle } from '#shared/lesson/sheets/ids.ts'
import { stopOf, wordsOf } from '../../localized/course.ts'
import { language } from '../../texts/language.ts'

/** What all pages say alike of an exercise. None of it needs its mission loaded. */

const moment = new Intl.DateTimeFormat(language, {
  weekday: 'short',
  day: 'numeric',
  month: 'short',
  hour: 'numeric',
  minute: '2-digit',
})

/** A time in ms since 1970, where the reader is: a last day ends at another hour for a student abroad. */
export const momentText = (atMs: number): string => moment.format(atMs)

export function exerciseTitle({ mission }: WantedExercise): string {
  const stop = stopOf(mission)
  return stop === undefined ? mission : wordsOf(stop).name
}

export const sheetTitles = ({ sheets }: WantedExercise): string[] =>
  sheets.filter(isSheetId).map(id => sheetTitle(id, language))
