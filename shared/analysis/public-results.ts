// The results of a round that its players may see.

import type { SimMs } from '../sim/model/types.ts'
import type { Decision } from './decisions/evaluate-decision.ts'

/**
 * A cluster's public score: its points, safety out of 100, the percentage of requests served on time, and p99 latency.
 * A value is null without data, as is safety if no invariant was exercised. `hasFewSamples` means that the p99 is
 * simply the slowest reply.
 */
export interface Score {
  earned: number
  /** The breakdown of the points. Absent if nothing was deducted. */
  sum?: EarnedBreakdown
  safety: number | null
  onTimePercent: number | null
  p99Ms: SimMs | null
  hasFewSamples: boolean
}

/**
 * A student's decisions: how many there were, how many were sound (a correct node could have made them), and the first
 * few unsound ones.
 */
export interface QualitySummary {
  decisionCount: number
  soundCount: number
  mistakes: readonly Decision[]
}

export const MISTAKES_LISTED_MAX = 12

/** The breakdown of a cluster's points. */
export interface EarnedBreakdown {
  /** The number of clients served correctly, or the value of the mission's scoring metric. */
  right: number
  /** The number of wrong answers, plus severe violations that involve no answer. */
  wrong: number
  /** The penalty for each wrong answer. */
  wrongCosts: number
  /** The total penalty for refusals and other degraded answers. Absent if the mission does not penalise them. */
  degraded?: number
  /** The part of `right` attributed to bots that stood in for idle or absent students. */
  forfeited: number
}
