import { SURVEY_STUDENTS_MIN } from '#shared/lesson/survey/questions.ts'
import type { SurveySummary } from '#shared/wire/survey.ts'
import { texts } from '#text/survey'

/** Describes the status of a pre- or post-survey for the instructor. Null means that it has not started. */
export function describeSurveyStatus(summary: SurveySummary | null): string {
  const { instructor } = texts
  if (summary === null) return instructor.notBegun
  const state = (summary.open ? instructor.open : instructor.closed)({ answered: summary.responseCount })
  return summary.counts === null ? `${state} ${instructor.tooFew({ min: SURVEY_STUDENTS_MIN })}` : state
}
