import type { Sitting, SurveyTime } from '../classroom/asking/sittings.ts'

/** What a student is told of the questions before and after: of the time that was begun last. */
export type SurveyTold =
  | { stage: 'open'; time: SurveyTime; hasAnswered: boolean }
  /** The second time is closed. `right`: the right option of each question. */
  | { stage: 'solved'; right: readonly number[] }

/** One time as instructors know it. `sums` is null while it is open, and where too few have answered. */
export interface SittingTold {
  open: boolean
  answered: number
  sums: Sitting['sums'] | null
}

/** Both times, null for one that was not begun. Also the answer to `GET /api/classes/CODE/survey`. */
export type SittingsTold = { readonly [Time in SurveyTime]: SittingTold | null }

/** No survey has more questions, and no question more options. */
export const SURVEY_SIZE_MAX = 20
