import type { Bet } from '../sim/model/view/screen.ts'
import type { PlacedBet } from '../sim/model/inputs.ts'
import type { Mission } from '../sim/model/mission.ts'

/** Returns the mission's bet that was answered, or null if the bet or the answer does not exist. */
export function findBet({ debrief: { bets = {} } }: Pick<Mission, 'debrief'>, { bet, answer }: PlacedBet): Bet | null {
  const spec = Object.hasOwn(bets, bet) ? bets[bet] : undefined
  return spec?.answers[answer] === undefined ? null : spec
}

/** How long the screen must have asked nothing new before it offers a bet, in simulated ms. */
export const QUIET_MS = 15_000
