// The results of a round that its players may see.

import type { MoveCounts } from '../sim/model/results.ts'
import type { Decision } from './decisions/decision.ts'

/** A student's moves, and the first few that were wrong or missing. */
export interface QualitySummary {
  moves: MoveCounts
  mistakes: readonly Decision[]
}

export const MISTAKES_LISTED_MAX = 12
