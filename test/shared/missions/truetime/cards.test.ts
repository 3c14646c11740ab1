import { describe, expect, test } from 'vitest'
import { isLate } from '#shared/analysis/decisions/decision-quality.ts'
import { missions } from '#shared/missions/index.ts'
import { isWait } from '#shared/sim/model/wait.ts'
import { tierOf } from '../../../helpers/missions.ts'
import { playWithStudents } from '../../review/debrief/students.ts'
import { answerCorrectly, playDecisionCards, runDecisionCards } from '../card-students.ts'
import { computeDecisionQuality, isOptionAllowed } from '../../analysis/decisions.ts'

const mission = missions['truetime']!

describe('the cards of truetime', tierOf(mission), () => {
  test('have no option that is right on more than three in four of its kind, or on fewer than one in eight', () => {
    const rightOptions: { [step: string]: string[] } = {}
    for (const seed of [1, 2, 3])
      runDecisionCards(mission, {
        seed,
        strategy(turn) {
          const { self, situation } = turn
          const right = situation.options.findLast(option => isOptionAllowed(mission, self, situation, option))
          ;(rightOptions[situation.key.split(' ')[0]!] ??= []).push(right!.id)
          return answerCorrectly(turn)
        },
      })
    const expected = {
      assign: ['latest', 'after-last'],
      commit: ['commit', 'wait'],
      answer: ['older', 'newer', 'wait'],
    }
    for (const [step, ids] of Object.entries(expected))
      for (const id of ids) {
        const share = rightOptions[step]!.filter(right => right === id).length / rightOptions[step]!.length
        expect(share, `${step}: ${id}`).toBeGreaterThanOrEqual(1 / 8)
        expect(share, `${step}: ${id}`).toBeLessThanOrEqual(3 / 4)
      }
  })
})

describe('an extra poll during commit wait', tierOf(mission), () => {
  test('is no mistake', () => {
    let [pollCount, lastPollAtMs] = [0, -Infinity]
    const recording = playDecisionCards(mission, {
      seed: 1,
      seats: [0],
      strategy(turn) {
        const choice = answerCorrectly(turn)
        if (choice === null || !isWait(choice) || turn.self.clockMs - lastPollAtMs < 30_000) return choice
        lastPollAtMs = turn.self.clockMs
        pollCount++
        return { kind: 'poll' }
      },
    })
    const decisions = computeDecisionQuality(recording, mission).flatMap(seat => seat.decisions)
    expect(pollCount).toBeGreaterThan(2)
    expect(decisions.filter(({ mistake }) => mistake !== null)).toEqual([])
  })
})

describe('a read that the student’s own commit wait blocks', tierOf(mission), () => {
  test('is not late, although it could have been answered before the write got its timestamp', () => {
    // These students take whichever pending step they are ready for first, so some timestamp a write before a read.
    const late = [1, 2, 3].flatMap(seed => {
      const { recording } = playWithStudents(mission, { seed, seats: [0, 1, 2, 3, 4], durationMs: 120_000 })
      return computeDecisionQuality(recording, mission).flatMap(({ decisions }) => decisions.filter(isLate))
    })
    expect(late).toEqual([])
  })
})
