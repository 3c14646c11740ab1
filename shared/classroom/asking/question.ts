/** A question to the class, as the class's record holds it. */

/**
 * `n` counts the votes of the class: a second vote has a number of its own. `open`: it may be answered. In a round
 * answers are inputs of the recordings. Outside of one there is none that could take them: they stand here.
 */
export interface Question {
  n: number
  text: string
  options: readonly string[]
  open: boolean
  answers?: Answers
  /** Absent: it has no right answer, or none was marked yet. */
  right?: RightAnswer
  /** What the class is shown once it is closed; absent: the votes. */
  shows?: Disclosure
  /** The first vote, from the moment at which a second one is called. */
  first?: Answers
}

/** `option`: its place among the options. `confidence`: in percent. */
export interface Answer {
  option: number
  confidence: number
}

/** By student; in a round by `CLUSTER.SEAT`. */
export interface Answers {
  readonly [who: string]: Answer
}

/** `option`: its place among the options. `why`: in the instructor's words; may be empty. */
export interface RightAnswer {
  option: number
  why: string
}

/** How much a class is shown of a closed question. Each includes those before it. */
export const DISCLOSURES = ['nothing', 'votes', 'answer'] as const
export type Disclosure = (typeof DISCLOSURES)[number]

/** What students and the wall may see of a question now. */
export const disclosureOf = ({ open, shows = 'votes' }: Question): Disclosure => (open ? 'nothing' : shows)
