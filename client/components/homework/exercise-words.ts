import type { ExerciseSpec } from '#shared/classroom/exercises.ts'
import { isSheetId, sheetTitle } from '#shared/lesson/sheets/ids.ts'
import { stopOf, getCourseEntryText } from '../../localized/course.ts'
import { language } from '../../texts/language.ts'

/** Formats homework exercises for all pages, without loading their missions. */

const moment = new Intl.DateTimeFormat(language, {
  weekday: 'short',
  day: 'numeric',
  month: 'short',
  hour: 'numeric',
  minute: '2-digit',
})

/** Formats a Unix time in ms in the reader's time zone, in which a deadline may fall at a different hour. */
export const momentText = (atMs: number): string => moment.format(atMs)

export function exerciseTitle({ mission }: ExerciseSpec): string {
  const stop = stopOf(mission)
  return stop === undefined ? mission : getCourseEntryText(stop).name
}

export const sheetTitles = ({ sheets }: ExerciseSpec): string[] =>
  sheets.filter(isSheetId).map(id => sheetTitle(id, language))
