// The results of a round, which `shared/analysis` computes and `shared/describe` puts into words.

import type { FactOf } from './facts.ts'

/**
 * A count of answers. One is `right` if a correct node with the same knowledge could have given it, and `wrong`
 * otherwise. `late` counts the cards that needed an answer and were shown for ten seconds without one.
 */
export interface MoveCounts {
  right: number
  wrong: number
  /** How many of the wrong answers were unsafe. Absent in results that were scored up to version 2.0, by another rule. */
  unsafe?: number
  late: number
}

/** The reasons why a round may miss a star. */
export const SHORTFALLS = [
  'too-short',
  'away',
  'no-answers',
  'under-half',
  'under-four-fifths',
  'wrong-answer',
  'violated',
  'stalled',
  // Only results that were stored up to version 2.0 have the next four.
  'untouched',
  'goal-missed',
  'wrong-setting',
  'few-answers',
  // Only results that version 1.0 stored have the following.
  'none-served',
  'few-served',
  'many-late',
  'absent',
  'violation',
  'wrong-move',
  'wasteful-move',
  'objective',
] as const

/** The result of a cluster's round. See docs/decisions/24-three-stars.md. */
export interface RoundResult {
  /** A cluster of bots is scored by its outcome. Absent in results that version 1.0 stored. */
  scoredBy?: 'answers' | 'outcome'
  stars: 0 | 1 | 2 | 3
  /** Why the next star was not earned. Null with three stars. */
  shortfall: (typeof SHORTFALLS)[number] | null
  /** `ended` counts all requests that were served, refused, timed out or reached no node. */
  availability: { served: number; ended: number }
  /**
   * The violations that cost a star, and their number of root causes. `isExercised` is false until something has
   * happened that could have violated a safety invariant. `brokenAssumption` is the code of the first assumption of the
   * algorithm whose failure led to a violation, if any did. Such violations are not counted. `isLucky` is set if there
   * was no violation although a student made an unsafe move. `isTooShort` is set if the round was ended before it had
   * tested the cluster, which is then not called safe.
   */
  safety: {
    causes: number
    violations: number
    isExercised: boolean
    brokenAssumption?: string
    isLucky?: true
    isTooShort?: true
  }
  /** The moves of all students. Bots' moves never count. */
  moves: MoveCounts
}

/** One student's own result, which the debrief, homework and the term's table all show. */
export interface StudentScore extends Pick<RoundResult, 'stars' | 'shortfall' | 'moves'> {
  /**
   * The score from 0 to 100, which is 0 if the student was away, and null if they gave no answer. Without
   * `moves.unsafe`, it is the share of right answers.
   */
  percent: number | null
}

/**
 * Returns the code of the broken assumption from which a violation follows, such as a clock that left its bound. An
 * invariant reports it in `values.assumption`.
 */
export const brokenAssumptionOf = ({ values }: Pick<FactOf<'violated'>, 'values'>): string | undefined =>
  typeof values['assumption'] === 'string' ? values['assumption'] : undefined
