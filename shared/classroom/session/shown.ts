/** What a class is shown between rounds, on the wall and on students' pages. Cards and sheets go by their ids. */

/** The parts of the wall after a round: the worst moment with its question, the answer, and all clusters by name. */
export const RESULT_PARTS = ['moment', 'answer', 'clusters'] as const
export type ResultPart = (typeof RESULT_PARTS)[number]

/** What an instructor can ask to be shown. */
export type Slide =
  /** The code of the class, as large as it goes. */
  | { kind: 'code' }
  | { kind: 'blank' }
  | { kind: 'card'; card: string }
  /** `question`: which one the class is to answer, from 1, where the sheet offers several. */
  | { kind: 'sheet'; sheet: string; minutes: number; question?: number }
  /** The first `count` of the sentences that sum up the lesson. */
  | { kind: 'sentences'; count: number }
  | { kind: 'terms' }
  /** The sheets that are for home. */
  | { kind: 'home'; sheets: readonly string[] }
  /** A cluster of bots that plays this mission. */
  | { kind: 'demo'; scenario: string }
  | { kind: 'result'; part: ResultPart }

/**
 * What is shown, since when by the server's clock, in ms since 1970. `isBlanked`: the wall is dark for now; the slide
 * stays on students' pages, and its time runs on.
 */
export interface Shown {
  slide: Slide
  sinceMs: number
  isBlanked: boolean
}

export const SENTENCE_COUNT = 5
