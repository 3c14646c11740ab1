import { SURVEY_STUDENTS_MIN } from '#shared/lesson/survey/questions.ts'
import type { SittingTold } from '#shared/wire/survey.ts'
import { texts } from '../texts/survey.ts'

/** How far one time of the questions before and after is, for instructors; null is one that was not begun. */
export function sittingWords(sitting: SittingTold | null): string {
  const { host } = texts
  if (sitting === null) return host.notBegun
  const state = (sitting.open ? host.open : host.closed)(sitting.answered)
  return sitting.sums === null ? `${state} ${host.tooFew(SURVEY_STUDENTS_MIN)}` : state
}
