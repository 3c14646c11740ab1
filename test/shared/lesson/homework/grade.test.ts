import { describe, expect, test } from 'vitest'
import { extractMoves, replayAttemptInSteps, studentSeatOf } from '#shared/lesson/homework/play.ts'
import { qualityPercentOf } from '#shared/lesson/homework/result.ts'
import { DEFAULT_THRESHOLDS } from '#shared/lesson/term/homework-levels.ts'
import { runToCompletion } from '#shared/recording/run-to-completion.ts'
import { assert } from '#shared/sim/model/assert.ts'
import { missionOf } from '#shared/missions/index.ts'
import { seedsUpTo } from '../../../sample-sizes.ts'
import { playPacedClass } from '../../analysis/paced-class.ts'

describe('the automatic grade of a faultless student who needs 6 s for a decision', () => {
  const mission = missionOf({ missionId: 'quorum-store' })
  const strategyOf = (seat: number) => (seat === studentSeatOf(mission) ? 'good' : null)

  /** Returns the graded moves of six rounds, in which the student leaves after `playedShare` of the time. */
  const playRounds = (playedShare: number) =>
    seedsUpTo(6).map(seed => {
      const exercise = { seed, level: 'L2', nodes: 5, minutes: 3 } as const
      const { recording } = playPacedClass(mission, { ...exercise, paceMs: 6_000, strategyOf })
      const untilMs = playedShare * recording.header.settings.durationMs
      const moves = extractMoves(mission, recording).filter(({ atMs }) => atMs < untilMs)
      const played = runToCompletion(replayAttemptInSteps(mission, exercise, moves))
      assert(played.ok, 'recorded moves can be replayed')
      return played.outcome.result.moves
    })
  const isExcellent = (moves: ReturnType<typeof playRounds>[number]): boolean =>
    (qualityPercentOf(moves) ?? 0) >= DEFAULT_THRESHOLDS.excellent

  test('is excellent, although more than a tenth of the decisions are late in some rounds', () => {
    const rounds = playRounds(1)
    expect(rounds.filter(({ right, late }) => 9 * late > right)).not.toEqual([])
    expect(rounds.filter(moves => !isExcellent(moves))).toEqual([])
  })

  test('is not excellent if the student leaves halfway', () => {
    expect(playRounds(0.5).filter(isExcellent)).toEqual([])
  })
})
