import type { Answer, Disclosure, RightAnswer } from '../classroom/asking/question.ts'

/** For each option: how many chose it, and their mean confidence in percent. */
export type Votes = readonly { count: number; confidence: number | null }[]

/** A question to the class, as one page may see it. It may be answered while it is open. */
export interface AskedQuestion {
  /** Counts up in a class, with every vote. */
  n: number
  text: string
  options: readonly string[]
  open: boolean
  /** What the class is shown by now. Instructors are told everything at any time. */
  shows: Disclosure
  /** The latest vote; null until the votes are shown. */
  tally: Votes | null
  /** How many were asked, and how many have answered. */
  asked: number
  answered: number
  /** A student: their own answer, if there is one. */
  own: Answer | null
  /** The same of the first vote; null unless a second one was called. */
  first: Pick<AskedQuestion, 'tally' | 'own'> | null
  /** Null where there is none, and until the answer is shown. */
  right: RightAnswer | null
}
export const QUESTION_LENGTH_MAX = 160
export const OPTION_LENGTH_MAX = 60
export const OPTIONS_MAX = 5
export const WHY_LENGTH_MAX = 400
