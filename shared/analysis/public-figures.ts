import type { SimMs } from '../sim/model/types.ts'
import type { Decision } from './decisions/judge-decision.ts'

/** What of a round's figures is told to those who played it. */

/**
 * What is public of a cluster's play: what it earned, safety of 100, answers in time in percent, and the p99 of their
 * latency; null while there is nothing to say, as of the safety of a cluster that nothing tried. `few`: there are so
 * few answers that the p99 is the slowest.
 */
export interface Score {
  earned: number
  /** How that came about; absent where nothing was taken off. */
  sum?: EarnedSum
  safety: number | null
  inTime: number | null
  p99Ms: SimMs | null
  few: boolean
}

/**
 * A student's own decisions: how many were offered, how many a well-playing node could have taken, and the first of
 * those it could not.
 */
export interface QualityTold {
  offered: number
  agreed: number
  missed: readonly Decision[]
}

export const MISSED_TOLD = 12

/** What the result of a cluster is made of. */
export interface EarnedSum {
  /** Customers served, those with wrong answers left out; or what the mission's own figure pays. */
  right: number
  /** Wrong answers, and severe breaches that are about no answer. */
  wrong: number
  /** What each wrong one cost. */
  wrongCosts: number
  /** What refusals and other honest but poorer answers cost; absent in a mission that sets no price on them. */
  degraded?: number
  /** The part of `right` that goes to the bots that stood in for idle or absent students. */
  forfeited: number
}
