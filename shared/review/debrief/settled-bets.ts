import { findBet } from '../../seat/bet.ts'
import type { Input } from '../../sim/model/inputs.ts'
import type { Mission } from '../../sim/model/mission.ts'
import type { SimMs } from '../../sim/model/types.ts'
import type { ReplayObserver } from './observed-replay.ts'
import { groundTruthOf } from './truth.ts'

/** A bet that the student placed, and how it turned out. */
export interface SettledBet {
  promptedAtMs: SimMs
  question: string
  answer: string
  /** The truth at `atMs`, the instant that the bet was about. Null if the round ended before it. */
  outcome: { atMs: SimMs; isWon: boolean; correctAnswer: string; explanation: string } | null
}

/**
 * Settles a seat's bets (the student's predictions about the true state) during a replay. Skips bets that the mission
 * does not define.
 */
export function watchBets(
  mission: Mission,
  inputs: readonly Input[],
  seat: number,
): ReplayObserver & { result(): SettledBet[] } {
  // Ignore bets placed by the seat's previous student.
  const from = inputs.findLastIndex(
    input => input.kind === 'seat' && input.seat === seat && input.reason === 'latecomer',
  )
  const placed = inputs.slice(from + 1).flatMap(input => {
    if (input.kind !== 'bet' || input.seat !== seat) return []
    const bet = findBet(mission, input)
    const promptedAtMs = Math.max(0, input.atMs - input.agoMs)
    if (bet === null) return []
    const settled: SettledBet = {
      promptedAtMs,
      question: bet.question(input.values),
      answer: bet.answers[input.answer] ?? '',
      outcome: null,
    }
    return [{ input, bet, settled, dueMs: Math.max(0, promptedAtMs + (bet.offsetMs?.(input.values) ?? 0)) }]
  })
  return {
    extraSampleTimesMs: placed.map(({ dueMs }) => dueMs),
    onSample(sim) {
      for (const { input, bet, settled, dueMs } of placed) {
        if (dueMs !== sim.world.nowMs) continue
        const { answerIndex, actual } = bet.settle(groundTruthOf(sim), sim.self(seat), input.values)
        settled.outcome = {
          atMs: dueMs,
          isWon: answerIndex === input.answer,
          correctAnswer: bet.answers[answerIndex] ?? '',
          explanation: actual,
        }
      }
    },
    result: () => placed.map(({ settled }) => settled),
  }
}
