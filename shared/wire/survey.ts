import type { SurveyState, SurveyTime } from '../classroom/questions/surveys.ts'

/** A student's view of the pre- or post-course survey, whichever was opened last. */
export type StudentSurveyView =
  | { stage: 'open'; time: SurveyTime; hasAnswered: boolean }
  /** The post-course survey is closed. `right` holds the correct option of each question. */
  | { stage: 'solved'; right: readonly number[] }

/** An instructor's view of one survey. `counts` is null while it is open, or if too few students answered. */
export interface SurveySummary {
  open: boolean
  responseCount: number
  counts: SurveyState['sums'] | null
}

/** Both surveys, with null for one that was never opened. Also the response to `GET /api/classes/CODE/survey`. */
export type SurveySummaries = { readonly [Time in SurveyTime]: SurveySummary | null }

/** Maximum number of questions in a survey, and of options in a question. */
export const SURVEY_SIZE_MAX = 20
