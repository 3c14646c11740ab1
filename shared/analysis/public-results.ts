// The results of a round that its players may see.

import type { Decision } from './decisions/evaluate-decision.ts'

/**
 * A count of decisions. A move is `right` if a correct node with the same knowledge could have made it, and `wrong`
 * otherwise. `late` counts the times that a necessary move was not made within ten seconds.
 */
export interface MoveCounts {
  right: number
  wrong: number
  late: number
}

/** The result of a cluster's round. See docs/decisions/24-three-stars.md. */
export interface RoundResult {
  /** One for serving clients, a second for violating no invariant, a third for making no wrong move. */
  stars: 0 | 1 | 2 | 3
  /** Why the next star was not earned. Null with three stars. */
  shortfall: 'few-served' | 'many-late' | 'violation' | 'wrong-move' | 'objective' | null
  /** `ended` counts all requests that were served, refused, timed out or reached no node. */
  availability: { served: number; ended: number }
  /**
   * The violations that cost a star, and their number of root causes. `isExercised` is false until something has
   * happened that could have violated a safety invariant.
   */
  safety: { causes: number; violations: number; isExercised: boolean }
  /** The moves of all students. Bots' moves never count. */
  moves: MoveCounts
}

/** A student's moves, and the first few that were wrong or late. */
export interface QualitySummary {
  moves: MoveCounts
  mistakes: readonly Decision[]
}

export const MISTAKES_LISTED_MAX = 12
