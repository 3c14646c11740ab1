import { describe, expect, test } from 'vitest'
import { formatGrade } from '#client/components/homework/grade-text.ts'
import { createPracticeRound } from '#client/solo/solo-game.ts'
import { computeResultInSteps } from '#shared/analysis/stars.ts'
import { extractMoves, replayAttemptInSteps } from '#shared/lesson/homework/play.ts'
import { scoreOf } from '#shared/lesson/homework/result.ts'
import { HOMEWORK_STAGE, homeworkRoundOf, studentSeatOf } from '#shared/lesson/homework/round.ts'
import { DEFAULT_SCALE, DEFAULT_THRESHOLDS, gradeLevelOf } from '#shared/lesson/term/homework-levels.ts'
import { missionOf, missions } from '#shared/missions/index.ts'
import { runToCompletion } from '#shared/recording/run-to-completion.ts'
import { soloOptionsOfStage } from '#shared/recording/solo-round.ts'
import { assert } from '#shared/sim/model/assert.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import { seedsUpTo } from '../../../sample-sizes.ts'
import { playDecisionCards } from '../../missions/card-students.ts'
import type { DecisionCardRoundOptions } from '../../missions/card-students.ts'

const SEEDS = [1, 2, 3]

/** Plays the default homework through the cards, skips what follows `playedShare` of it, and grades it by replay. */
function handIn(mission: Mission, options: DecisionCardRoundOptions, playedShare = 1) {
  const { level, nodes, minutes } = soloOptionsOfStage(mission, HOMEWORK_STAGE)
  const exercise = { level, nodes, minutes, seed: options.seed }
  const recording = playDecisionCards(mission, { paceMs: 3_000, ...options, stage: HOMEWORK_STAGE, isSolo: true })
  const untilMs = playedShare * recording.header.settings.durationMs
  const moves = extractMoves(mission, recording).filter(({ atMs }) => atMs < untilMs)
  const played = runToCompletion(replayAttemptInSteps(mission, exercise, moves))
  assert(played.ok, 'recorded moves can be replayed')
  const { outcome } = played
  return { exercise, recording, outcome, grade: gradeLevelOf(scoreOf(outcome.result), DEFAULT_THRESHOLDS) }
}

describe.each(Object.values(missions))('the homework of $id', mission => {
  const gradesOf = (playedShare: number) => SEEDS.map(seed => handIn(mission, { seed }, playedShare).grade)
  const failed = SEEDS.map(() => 'not-yet')

  test('is the round that the page starts, and gives a slow, faultless student the result of the debrief', () => {
    const { exercise, recording, outcome, grade } = handIn(mission, { seed: 1, paceMs: 6_000 })
    const onPage = createPracticeRound({ ...homeworkRoundOf(mission, exercise), mission, chaos: true, hidden: false })
    expect(outcome.recording.header.settings).toEqual(onPage.settings)
    const debriefed = runToCompletion(computeResultInSteps(recording, mission)).studentScore(studentSeatOf(mission))
    expect(outcome.result).toMatchObject(debriefed!)
    expect(grade).toBe('excellent')
  })

  // A round with few cards can be passed by chance.
  test('fails nine in ten students who press 1, and the next key after any alert', { tags: 'slow' }, () => {
    const grades = seedsUpTo(10).map(seed => handIn(mission, { seed, blindStrategy: keys => keys }).grade)
    expect(grades.filter(grade => grade !== 'not-yet').length).toBeLessThanOrEqual(1)
  })

  test.for([2, 3])('fails a faultless student who skips the rest after 1/%i', { tags: 'slow' }, parts => {
    expect(gradesOf(1 / parts)).toEqual(failed)
  })
})

describe('three answers in four right', () => {
  const { result } = handIn(missionOf({ missionId: 'quorum-store' }), { seed: 1 }).outcome
  const common = { ...result, stars: 1, moves: { right: 3, wrong: 1, late: 0 } } as const

  test('do not pass', () => {
    expect(formatGrade(scoreOf({ ...common, percent: 75 }), DEFAULT_SCALE)).toBe('75 %: Not yet, 0 of 100 points')
  })

  test('keep their grade if version 1.0 stored them', () => {
    const { scoredBy: _scoredBy, percent: _percent, ...stored } = common
    expect(formatGrade(scoreOf(stored), DEFAULT_SCALE)).toBe('75 %: Target, 80 of 100 points')
  })
})
