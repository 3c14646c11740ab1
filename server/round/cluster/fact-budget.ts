// A replay can hold a limited number of facts. These checks keep a student from using up the capacity that the rest of
// the round needs.

import { REPLAY_FACTS_MAX } from '#shared/recording/format.ts'
import type { SimMs } from '#shared/sim/model/types.ts'
import { sum } from '#shared/util/arithmetic.ts'

/** Facts reserved for each remaining simulated ms: about the rate of seven nodes with frequent heartbeats. */
const FACTS_PER_MS = 0.05
/** Spare capacity below which actions are refused: first for seats with more actions than average, then for all. */
const SPARE_FACTS_MIN = { busiest: 100_000, all: 30_000 } as const
/** The number of actions below which a seat is never refused. */
const FREE_ACTIONS = 500

/**
 * A cluster's usage so far. `actionCounts` has the student actions by seat, and `leftMs` is the round's remaining time.
 */
export interface FactUsage {
  facts: number
  actionCounts: readonly number[]
  leftMs: SimMs
}

/**
 * Returns whether a seat has used up its share of the facts that a replay can hold. This can be temporary, because
 * quiet periods free capacity that was reserved for them.
 */
export function hasUsedFactShare({ facts, actionCounts, leftMs }: FactUsage, seat: number): boolean {
  const own = actionCounts[seat] ?? 0
  const mean = sum(actionCounts) / actionCounts.length
  const spare = REPLAY_FACTS_MAX - facts - leftMs * FACTS_PER_MS
  return own >= FREE_ACTIONS && spare < SPARE_FACTS_MIN[own > mean ? 'busiest' : 'all']
}

/** Returns whether a replay can hold the existing facts plus the reserve for `leftMs` more. */
export const hasRoomForFacts = ({ facts, leftMs }: Omit<FactUsage, 'actionCounts'>): boolean =>
  facts + leftMs * FACTS_PER_MS <= REPLAY_FACTS_MAX
