/**
 * The slides that the projector view and student pages show between rounds. Concept cards and worksheets are referenced
 * by id.
 */

import type { MistakeTrend } from '../mistake-counts.ts'

/**
 * The result slides after a round, in their usual order: the chart of safety against availability, the question of
 * which node broke a rule, its answer, and the story. A start position has its own question and answer.
 */
export const RESULT_PARTS = ['chart', 'cause', 'answer', 'story'] as const
export type ResultPart = (typeof RESULT_PARTS)[number]

/** No story of a round has a higher index. */
export const STORY_INDEX_MAX = 15

/** No story has a frame with a higher index. */
export const STORY_FRAME_MAX = 31

export interface ResultSlide {
  kind: 'result'
  part: ResultPart
  /** The index of the chosen story among the round's. It stays chosen for the round's later result slides. */
  story?: number
  /**
   * The index of the story's frame. Any index beyond its end means the last. After a real outage, the chart has a
   * second frame, which tells the outage. Default: 0.
   */
  frame?: number
}

/** The parts of Compare screens: each laptop shows its own board at a split, and then the other side's beside it. */
export const SCREENS_PARTS = ['question', 'answer'] as const
export type ScreensPart = (typeof SCREENS_PARTS)[number]

/** A mission's challenge, on whose setting each cluster votes. */
export interface ChallengeSlide {
  kind: 'challenge'
  missionId: string
  /** Once the challenge is closed, a step in the story of its commonest unsafe setting. */
  frame?: number
}

/** A slide that the instructor wrote. Its title may be empty. Pages must treat both texts as hostile. */
export interface TextSlide {
  kind: 'text'
  title: string
  markdown: string
}

/** Maximum lengths in a `TextSlide`, in characters. */
export const SLIDE_TITLE_LENGTH_MAX = 100
export const SLIDE_MARKDOWN_LENGTH_MAX = 1_500

export type Slide =
  /** The class code, as large as possible. */
  | { kind: 'code' }
  | { kind: 'blank' }
  | { kind: 'card'; card: string }
  /** A worksheet. If it offers several questions, `question` selects one, counting from 1. */
  | { kind: 'sheet'; sheet: string; minutes: number; question?: number }
  /** The first `count` sentences of the lesson's summary. */
  | { kind: 'sentences'; count: number }
  /** The most common mistakes of the lesson's rounds. The server computes it, so a `show` command cannot hold it. */
  | { kind: 'mistakes'; trends: readonly MistakeTrend[] }
  | { kind: 'terms' }
  /** The homework that is due. It follows the class's list while it is shown. */
  | { kind: 'home' }
  /** A cluster of bots. Its set-up stays in the cue of the lesson, which only instructors receive. */
  | { kind: 'demo'; missionId: string }
  /** A puzzle that every student attacks or, with `attack`, the codes of a win that the class looks at. */
  | { kind: 'puzzle'; puzzle: string; attack?: readonly string[] }
  /** Compare screens. Each laptop finds the moment in its own recording. */
  | { kind: 'screens'; part: ScreensPart }
  | ChallengeSlide
  | ResultSlide
  | TextSlide

/** The current slide, shown since `sinceMs` (Unix ms on the server's clock). */
export interface ActiveSlide {
  slide: Slide
  sinceMs: number
}

export const SUMMARY_SENTENCE_COUNT = 5
