import { SURVEY_STUDENTS_MIN } from '#shared/lesson/survey/questions.ts'
import type { SittingTold } from '#shared/wire/survey.ts'
import { texts } from '../texts/survey.ts'

/** Describes the status of a pre- or post-survey for the instructor. Null means that it has not started. */
export function sittingWords(sitting: SittingTold | null): string {
  const { host } = texts
  if (sitting === null) return host.notBegun
  const state = (sitting.open ? host.open : host.closed)(sitting.answered)
  return sitting.sums === null ? `${state} ${host.tooFew(SURVEY_STUDENTS_MIN)}` : state
}
