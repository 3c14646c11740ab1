// The limits that bound the work of replaying a homework round. The page that plays a round applies them too, so it
// never produces a code that a replay refuses.

import type { SimMs } from '../../sim/model/types.ts'

/** Maximum moves in an attempt. That is far more than its questions, and also bounds a practice round. */
export const MOVES_MAX = 5_000
/** Maximum facts in an attempt. Seven nodes at the highest message rate produce 300,000 in the longest round. */
export const FACTS_MAX = 500_000
/** Facts reserved for the effects of the moves that were already made. */
const SPARE_FACTS = 50_000
/** Facts reserved for each remaining simulated ms: the highest message rate. */
const FACTS_PER_MS = 0.05

/** Returns whether an attempt can take another move and still reach its end, `leftMs` later, within the limits. */
export const hasRoomForMove = (moves: number, facts: number, leftMs: SimMs): boolean =>
  moves < MOVES_MAX && facts + leftMs * FACTS_PER_MS + SPARE_FACTS < FACTS_MAX
