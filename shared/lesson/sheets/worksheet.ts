// The data that a worksheet takes from a round is computed in the student's browser and saved with the answers. It
// therefore stays fixed while the class plays more rounds, and grading needs no replay. The server validates the shape
// of this data but does not check it against the recording.

import type { z } from 'zod'
import type { Header } from '../../recording/format.ts'
import type { Fact } from '../../sim/model/facts.ts'
import type { Scenario } from '../../sim/model/scenario.ts'
import type { NodeId } from '../../sim/model/types.ts'
import type { SheetId } from './ids.ts'

/** A round as one student played it: all its facts, in order, and the node that was theirs. */
export interface OwnRound {
  header: Header
  scenario: Scenario
  facts: readonly Fact[]
  node: NodeId
}

/** The levels of a rubric. Each includes the one before. */
export const RUBRIC_LEVELS = ['minimum', 'target', 'excellent'] as const
export type RubricLevel = (typeof RUBRIC_LEVELS)[number]

/** Something that a program can count in the answers. It is no mark: whether a reason is good, the lecturer says. */
export interface Count<Code extends string = string> {
  code: Code
  /** What was counted, and the figure that it is held against. For yes or no: 1 or 0, and 1. */
  have: number
  want: number
  isMet: boolean
  /** The level of the rubric that asks for it. */
  level: RubricLevel
}

/** A count that is met from `want` on. */
export function atLeast<Code extends string>(code: Code, have: number, want: number, level: RubricLevel): Count<Code> {
  return { code, have, want, isMet: have >= want, level }
}

/** What every sheet says, in one language. A sheet adds the words of its own form. Its title stands in `ids.ts`. */
export interface SheetWords<Answers = unknown, Code extends string = string> {
  task: string
  /** What the sheet has to do with a round: "From your round it takes ..." */
  takes: string
  rubric: { readonly [level in RubricLevel]: string }
  /** Each count in a few words, met or not: "2 of 4 rows marked". */
  counts: { readonly [code in Code]: (count: Count) => string }
  /** Good answers to the example's data. They meet all counts. */
  example: Answers
}

/**
 * One worksheet. `Given` is its left half, taken from a round; `Answers` is what the student writes. Both are plain
 * JSON, hold codes and values in place of our sentences, and are bounded by their shapes: they come back from outside.
 */
export interface Worksheet<Given = unknown, Answers = unknown, Words extends SheetWords = SheetWords> {
  id: SheetId
  givenShape: z.ZodType<Given>
  /** Takes whatever the form can make, half-done answers too: what is missing is for `count` to say. */
  answersShape: z.ZodType<Answers>
  /** The left half for whoever has no round that fits. */
  exampleGiven: Given
  /** The left half in its place, where the example's answers could be copied. */
  practiceGiven?: Given
  /**
   * The left half from a round of one of the sheet's missions (`ids.ts`); null where the round has too little. Never
   * throws.
   */
  given(round: OwnRound): Given | null
  /** The answers before anything is written. `question`: where it offers several, the one that was set, from 1. */
  blank(given: Given, question?: number): Answers
  /** Never throws for values of the two shapes, even where they do not belong together. */
  count(given: Given, answers: Answers): Count[]
  /** Where there is one right answer: how much is right. Only with a mark: a student could try until it says yes. */
  check?(given: Given, answers: Answers): Count[]
  /** A page loads one language. */
  words: { readonly [language in 'en' | 'es']: () => Promise<{ words: Words }> }
}
