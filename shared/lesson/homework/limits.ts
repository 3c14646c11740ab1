// The limits that bound the work of replaying a homework round. The page that plays a round applies them too, so it
// never produces a code that a replay refuses.

import type { SimMs } from '../../sim/model/types.ts'

/** Maximum moves in an attempt: about eight a second for ten minutes. */
export const MOVES_MAX = 5_000
/** Maximum moves in any second of simulated time. A key that is held down at half speed makes about as many. */
export const MOVES_PER_SECOND_MAX = 60
/** Maximum facts in an attempt. Seven nodes at the highest message rate produce 300,000 in the longest round. */
export const FACTS_MAX = 500_000
/** Facts reserved for the effects of the moves that were already made. */
const SPARE_FACTS = 50_000
/** Facts reserved for each remaining simulated ms: the highest message rate. */
const FACTS_PER_MS = 0.05

/** Returns whether a move at `atMs` would exceed the rate limit. `timesMs` has the times of all earlier moves. */
export const isMoveTooFast = (timesMs: readonly SimMs[], atMs: SimMs): boolean =>
  atMs - (timesMs.at(-MOVES_PER_SECOND_MAX) ?? -Infinity) < 1_000

/** Returns whether an attempt can take another move and still reach its end, `leftMs` later, within the limits. */
export const hasRoomForMove = (moves: number, facts: number, leftMs: SimMs): boolean =>
  moves < MOVES_MAX && facts + leftMs * FACTS_PER_MS + SPARE_FACTS < FACTS_MAX
