// Converts the length of a round from wall-clock minutes, which users choose, to simulated time, which may run slower
// or faster.

import type { Mission } from '../sim/model/mission.ts'
import type { Level, SimMs } from '../sim/model/types.ts'
import { ROUND_MINUTES_MAX } from './limits.ts'

/** Default length of a round, in wall-clock minutes. */
export const ROUND_MINUTES_DEFAULT = 5
/**
 * Maximum simulated length of a round: ten minutes at ten times normal speed. Seven nodes at the highest heartbeat rate
 * produce about 380,000 facts in that time. A replay is limited to `REPLAY_FACTS_MAX`, and the server holds the facts
 * of every cluster.
 */
export const ROUND_MS_MAX = 6_000_000

/** Returns the maximum length of a round in wall-clock minutes, for a mission and help level. */
export const maxRoundMinutes = ({ setup: { speed } }: Pick<Mission, 'setup'>, level: Level): number =>
  Math.min(ROUND_MINUTES_MAX, Math.floor(ROUND_MS_MAX / 60_000 / speed(level)))

/** Converts wall-clock minutes to simulated ms at the mission's initial speed for `level`, capped at `ROUND_MS_MAX`. */
export const minutesToSimulatedMs = (
  { setup: { speed } }: Pick<Mission, 'setup'>,
  level: Level,
  minutes: number,
): SimMs => Math.min(ROUND_MS_MAX, Math.round(minutes * 60_000 * speed(level)))
