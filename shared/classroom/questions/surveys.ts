/**
 * The pre- and post-course surveys, as stored in the class record. Only totals are stored, never individual answers.
 */

export const SURVEY_TIMES = ['before', 'after'] as const
export type SurveyTime = (typeof SURVEY_TIMES)[number]

/** The state of one of the two surveys. */
export interface SurveyState {
  open: boolean
  /**
   * One receipt for each student who has answered, sorted. A receipt is derived from the student's token, which the
   * database does not store, so the record does not reveal who answered.
   */
  receipts: readonly string[]
  /** Answer counts, indexed by question and then by option. */
  sums: readonly (readonly number[])[]
}

/** A survey is absent until it is first opened. */
export type SurveyStates = { readonly [Time in SurveyTime]?: SurveyState }
