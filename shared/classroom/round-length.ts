// Converts the length of a round from wall-clock minutes, which users choose, to simulated time, which may run slower
// or faster.

import type { Mission } from '../sim/model/mission.ts'
import type { Level, SimMs } from '../sim/model/types.ts'
import { ROUND_MINUTES_MAX } from './limits.ts'

/** Default length of a round, in wall-clock minutes. */
export const ROUND_MINUTES_DEFAULT = 5

/** Returns how many wall-clock minutes a round will last. A stored setup or lesson may ask for more than the limit. */
export const roundMinutesOf = ({ minutes = ROUND_MINUTES_DEFAULT }: { minutes?: number | undefined }): number =>
  Math.min(minutes, ROUND_MINUTES_MAX)

/** Converts wall-clock minutes to simulated ms at the mission's initial speed for `level`. */
export const minutesToSimulatedMs = (
  { setup: { speed } }: Pick<Mission, 'setup'>,
  level: Level,
  minutes: number,
): SimMs => Math.round(minutes * 60_000 * speed(level))
