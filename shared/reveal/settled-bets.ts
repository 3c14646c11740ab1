import type { Input } from '../sim/model/inputs.ts'
import type { Onlooker } from './play-again.ts'
import type { Scenario } from '../sim/model/scenario.ts'
import type { SimMs } from '../sim/model/types.ts'
import { betOf } from '../seat/bet.ts'
import { truthOf } from './truth.ts'

export interface SettledBet {
  askedMs: SimMs
  question: string
  answer: string
  /** Null where the round ended before the moment that the bet was about. */
  outcome: { isWon: boolean; right: string; was: string } | null
}

/** Settles the bets of a seat while its round is played again. Bets that the mission does not have are left out. */
export function watchSettled(
  scenario: Scenario,
  inputs: readonly Input[],
  seat: number,
): Onlooker & { result(): SettledBet[] } {
  // A latecomer did not place the bets of the student before.
  const from = inputs.findLastIndex(
    input => input.kind === 'seat' && input.seat === seat && input.reason === 'latecomer',
  )
  const placed = inputs.slice(from + 1).flatMap(input => {
    if (input.kind !== 'bet' || input.seat !== seat) return []
    const bet = betOf(scenario, input)
    const askedMs = Math.max(0, input.atMs - input.agoMs)
    if (bet === null) return []
    const told: SettledBet = {
      askedMs,
      question: bet.question(input.values),
      answer: bet.answers[input.answer] ?? '',
      outcome: null,
    }
    return [{ input, bet, told, dueMs: Math.max(0, askedMs + (bet.offsetMs?.(input.values) ?? 0)) }]
  })
  return {
    alsoAtMs: placed.map(({ dueMs }) => dueMs),
    look(sim) {
      for (const { input, bet, told, dueMs } of placed) {
        if (dueMs !== sim.world.nowMs) continue
        const { right, was } = bet.settle(truthOf(sim), sim.self(seat), input.values)
        told.outcome = { isWon: right === input.answer, right: bet.answers[right] ?? '', was }
      }
    },
    result: () => placed.map(({ told }) => told),
  }
}
