import type { Bet } from '../sim/model/shown/screen.ts'
import type { PlacedBet } from '../sim/model/inputs.ts'
import type { Scenario } from '../sim/model/scenario.ts'

/** The bet of a mission that an answer is for; null where the mission has no such bet, or the bet no such answer. */
export function betOf({ bets = {} }: Pick<Scenario, 'bets'>, { bet, answer }: PlacedBet): Bet | null {
  const found = Object.hasOwn(bets, bet) ? bets[bet] : undefined
  return found?.answers[answer] === undefined ? null : found
}

/** A bet comes once the screen has asked nothing new for so long, in simulated ms. */
export const QUIET_MS = 15_000
