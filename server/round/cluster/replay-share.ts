import { REPLAY_FACTS_MAX } from '#shared/recording/replay.ts'
import type { SimMs } from '#shared/sim/model/types.ts'

/** A replay holds only so many facts. No student may use up those that the rest of the round needs. */

/** Set aside for each simulated ms to come: seven nodes that beat as often as they can make so many. */
const FACTS_PER_MS = 0.05
/** With fewer facts to spare, whoever moved more than the others stops; then all who moved much. */
const SPARE_FACTS_MIN = { busiest: 100_000, all: 30_000 } as const
/** Whoever made fewer moves did not fill the replay. */
const MOVES_FREE = 500

/** A cluster so far. `moves`: the actions of students, by seat. `leftMs`: of its round. */
export interface ReplayUse {
  facts: number
  moves: readonly number[]
  leftMs: SimMs
}

/** Whether a seat has had its share of the replay, for now: time that passes calmly makes room again. */
export function hasUsedShare({ facts, moves, leftMs }: ReplayUse, seat: number): boolean {
  const own = moves[seat] ?? 0
  const mean = moves.reduce((sum, one) => sum + one, 0) / moves.length
  const spare = REPLAY_FACTS_MAX - facts - leftMs * FACTS_PER_MS
  return own >= MOVES_FREE && spare < SPARE_FACTS_MIN[own > mean ? 'busiest' : 'all']
}

/** Whether a replay has room for the facts that there are, and for those of so much more time. */
export const hasRoomFor = ({ facts, leftMs }: Omit<ReplayUse, 'moves'>): boolean =>
  facts + leftMs * FACTS_PER_MS <= REPLAY_FACTS_MAX
