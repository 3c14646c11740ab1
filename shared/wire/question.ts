import type { Answer, Disclosure, CorrectAnswer, ShownAttack } from '../classroom/questions/question.ts'

/** For each option, the number of votes and their mean confidence in percent, which is null if no voter chose one. */
export type Votes = readonly { count: number; confidence: number | null }[]

/** A question to the class, limited to what the receiving page may see. It can be answered while it is open. */
export interface QuestionView {
  /** The vote's number, which increases with each vote in the class. */
  n: number
  text: string
  options: readonly string[]
  /** Set if the class predicts an attack's result. A page must then pass the question through `describePrediction`. */
  puzzle?: ShownAttack
  /** Set if the class votes on a story: its index among the round's stories. */
  story?: number
  open: boolean
  /** How much has been disclosed to the class. Instructors always receive everything. */
  disclosure: Disclosure
  /** The results of the latest vote. Null until the votes are disclosed. */
  tally: Votes | null
  /** The number of students who were asked, and the number who have answered. */
  participantCount: number
  answerCount: number
  /** The receiving student's own answer, if any. */
  ownAnswer: Answer | null
  /** The results and own answer of the first vote. Null unless there is a second vote. */
  firstVote: Pick<QuestionView, 'tally' | 'ownAnswer'> | null
  /** The correct answer. Null if there is none or it has not been disclosed. */
  correctAnswer: CorrectAnswer | null
}

/** A question that is asked in a round is recorded, and a recording holds no longer text. */
export const QUESTION_LENGTH_MAX = 400
export const OPTION_LENGTH_MAX = 60
export const OPTIONS_MAX = 5
export const EXPLANATION_LENGTH_MAX = 400
