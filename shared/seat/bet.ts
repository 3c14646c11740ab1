import type { SimMs } from '../sim/model/types.ts'
import type { Bet, MissionBet } from '../sim/model/view/screen.ts'
import type { PlacedBet } from '../sim/model/inputs.ts'
import type { Mission } from '../sim/model/mission.ts'

/**
 * Returns the mission's definition of the bet (a question about the true state of the cluster) that a student answered,
 * or null if the bet or the answer does not exist.
 */
export function findBet(
  { debrief: { bets = {} } }: Pick<Mission, 'debrief'>,
  { bet, answer }: Pick<PlacedBet, 'bet' | 'answer'>,
): MissionBet | null {
  const spec = Object.hasOwn(bets, bet) ? bets[bet] : undefined
  return spec?.answers[answer] === undefined ? null : spec
}

/** Returns the simulated time whose state decides a bet that was placed at `atMs`. */
export const decidingMsOf = (bet: Bet, { atMs, agoMs, values }: PlacedBet & { atMs: SimMs }): SimMs =>
  Math.max(0, Math.max(0, atMs - agoMs) + (bet.offsetMs?.(values) ?? 0))

/** A settled bet. `answerIndex` is the right answer, and `actual` the code of the true state. */
export type BetResult = Omit<PlacedBet, 'agoMs'> & ReturnType<Bet['settle']>

export const isBetWon = ({ answer, answerIndex }: BetResult): boolean => answer === answerIndex

/** How long a student must have had nothing new to respond to before the screen offers a bet, in simulated ms. */
export const QUIET_BEFORE_BET_MS = 15_000
