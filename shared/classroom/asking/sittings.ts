/** The questions before and after a course, as the class's record holds them: sums, and no answer of anybody. */

/** The two times at which a class is asked. */
export const SURVEY_TIMES = ['before', 'after'] as const
export type SurveyTime = (typeof SURVEY_TIMES)[number]

/** One of the two times. */
export interface Sitting {
  open: boolean
  /**
   * One for each student who has answered, sorted. A receipt is made of the student's token, which no database has: the
   * record does not tell whose it is.
   */
  receipts: readonly string[]
  /** How many chose what: by question, then by option. */
  sums: readonly (readonly number[])[]
}

/** Absent: not begun. */
export type Sittings = { readonly [Time in SurveyTime]?: Sitting }
