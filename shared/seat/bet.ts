import type { Bet } from '../sim/model/view/screen.ts'
import type { PlacedBet } from '../sim/model/inputs.ts'
import type { Mission } from '../sim/model/mission.ts'

/**
 * Returns the mission's definition of the bet (a question about the true state of the cluster) that a student answered,
 * or null if the bet or the answer does not exist.
 */
export function findBet(
  { play: { bets } }: Pick<Mission, 'play'>,
  { bet, answer }: Pick<PlacedBet, 'bet' | 'answer'>,
): Bet | null {
  const spec = Object.hasOwn(bets, bet) ? bets[bet] : undefined
  return spec?.answers[answer] === undefined ? null : spec
}

/** How long a student must have had nothing new to respond to before the screen offers a bet, in simulated ms. */
export const QUIET_BEFORE_BET_MS = 15_000
