// What students of every mission must earn in a class and in homework, and what they must not.

import { expect, test } from 'vitest'
import { createPracticeRound } from '#client/solo/solo-game.ts'
import { extractMoves, replayAttemptInSteps } from '#shared/lesson/homework/play.ts'
import { scoreOf } from '#shared/lesson/homework/result.ts'
import { HOMEWORK_STAGE, homeworkRoundOf, studentSeatOf } from '#shared/lesson/homework/round.ts'
import { DEFAULT_THRESHOLDS, gradeLevelOf } from '#shared/lesson/term/homework-levels.ts'
import type { Recording } from '#shared/recording/format.ts'
import { runToCompletion } from '#shared/recording/run-to-completion.ts'
import { soloOptionsOfStage } from '#shared/recording/solo-round.ts'
import { assert } from '#shared/sim/model/assert.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import { verdictOf } from '#shared/sim/model/results.ts'
import { memoize } from '../../../helpers/memoize.ts'
import { sampleCases, seedsUpTo } from '../../../helpers/sample-sizes.ts'
import { playPacedClass } from '../../analysis/paced-class.ts'
import type { DecisionCardRoundOptions } from '../card-students.ts'
import { playCardClass } from '../cause-samples.ts'
import type { RoundSet } from './round-set.ts'

const LONE_SEEDS = sampleCases([1, 2], 1)

/** Grades the default homework by replaying the moves in the first `playedShare` of a recording. */
function handIn(mission: Mission, recording: Recording, playedShare = 1) {
  const { level, nodes, minutes } = soloOptionsOfStage(mission, HOMEWORK_STAGE)
  const exercise = { level, nodes, minutes, seed: recording.header.seed }
  const untilMs = playedShare * recording.header.settings.durationMs
  const moves = extractMoves(mission, recording).filter(({ atMs }) => atMs < untilMs)
  const played = runToCompletion(replayAttemptInSteps(mission, exercise, moves))
  assert(played.ok, 'recorded moves can be replayed')
  const { outcome } = played
  return { exercise, outcome, grade: gradeLevelOf(scoreOf(outcome.result), DEFAULT_THRESHOLDS) }
}

/** Declares the tests of a mission's stars and grades. */
export function scoringContract(mission: Mission, rounds: RoundSet): void {
  const playHomework = (options: DecisionCardRoundOptions) =>
    playCardClass(mission, { ...options, stage: HOMEWORK_STAGE, isSolo: true })
  const faultlessHomework = memoize((seed: number) => playHomework({ seed, paceMs: seed === 1 ? 6_000 : 3_000 }))

  test('a faultless class is safe at a human pace, without a wrong answer', () => {
    const result = rounds.faultlessClass().watcher.result()
    expect([verdictOf(result), result.moves.wrong]).toEqual(['safe', 0])
  })

  test('an idle class is not tested', () => {
    const { watcher } = playPacedClass(mission, { seed: 1, paceMs: 3_000, strategyOf: () => 'idle' })
    expect(verdictOf(watcher.result())).toBe('not-tested')
  })

  test.each(LONE_SEEDS)('a faultless student gets three stars and the full grade (seed %i)', seed =>
    expect(rounds.loneStudent('faultless', seed).watcher.studentScore(0)).toMatchObject({ stars: 3, percent: 100 }),
  )

  test.each(LONE_SEEDS)('waiting at every card earns no star and no grade (seed %i)', seed =>
    expect(rounds.loneStudent('waiting', seed).watcher.studentScore(0)).toMatchObject({ stars: 0, percent: 0 }),
  )

  test('homework is the round that the page starts, and gives a slow, faultless student the live result', () => {
    const { recording, watcher } = faultlessHomework(1)
    const { exercise, outcome, grade } = handIn(mission, recording)
    const onPage = createPracticeRound({ ...homeworkRoundOf(mission, exercise), mission })
    expect(outcome.recording.header.settings).toEqual(onPage.settings)
    expect(outcome.result).toMatchObject(watcher.studentScore(studentSeatOf(mission))!)
    expect(grade).toBe('excellent')
  })

  test.each(sampleCases([2, 3], 1))('homework fails a faultless student who skips the rest after 1/%i', parts => {
    for (const seed of sampleCases([1, 2, 3], 1))
      expect(handIn(mission, faultlessHomework(seed).recording, 1 / parts).grade).toBe('not-yet')
  })

  test('homework fails nine in ten students who press 1, and the next key after any alert', () => {
    const passes = memoize((seed: number): boolean => {
      const { watcher } = playHomework({ seed, paceMs: 3_000, blindStrategy: keys => keys })
      const result = { ...watcher.result(), ...watcher.studentScore(studentSeatOf(mission))! }
      return gradeLevelOf(scoreOf(result), DEFAULT_THRESHOLDS) !== 'not-yet'
    })
    // A round with few cards can be passed by chance. The gate plays all ten only after such a round.
    const seeds = seedsUpTo(10)
    const passed = sampleCases(seeds, 4).some(seed => passes(seed)) ? seeds.filter(seed => passes(seed)) : []
    expect(passed.length).toBeLessThanOrEqual(1)
  })
}
