import { describe, expect, test } from 'vitest'
import { buildReplayRound } from '#client/model/replay/replay.ts'
import { futureSamplesOf } from '#client/model/what-if/future-samples.ts'
import { countSafeFutures } from '#shared/review/story/safe-futures.ts'
import { forkOriginOf } from '#shared/recording/fork/run.ts'
import { missions } from '#shared/missions/index.ts'
import { inputsOf } from '#shared/recording/format.ts'
import type { Recording } from '#shared/recording/format.ts'
import { runToCompletion } from '#shared/recording/run-to-completion.ts'
import { replay } from '../../../recordings.ts'
import { answerCarelessly, playDecisionCards } from '../../../shared/missions/card-students.ts'
import { analyse, sampleRound } from '../../../shared/review/story/samples.ts'

const mission = missions['quorum-store']!
const firstSamplesOf = (recording: Recording) =>
  futureSamplesOf(runToCompletion(buildReplayRound(replay(recording))), analyse(mission, recording).story)[0]!

describe('the futures of a question', () => {
  test('repeat a mistake unless the question corrects it', () => {
    const recording = playDecisionCards(mission, {
      seed: 2,
      level: 'L1',
      strategy: answerCarelessly(40),
      untilMs: 60_000,
    })
    const origin = forkOriginOf(mission, replay(recording), 0)
    expect(firstSamplesOf(recording).map(sample => countSafeFutures(origin, { ...sample, count: 5 }))).toEqual([5, 0])
  })

  test('stay safe after a faultless round in which each key has its own quorum sizes', () => {
    const recording = sampleRound(mission, 3, 'safe')
    const [, unchanged] = firstSamplesOf(recording)
    expect(countSafeFutures(forkOriginOf(mission, replay(recording), 0), { ...unchanged, count: 6 })).toBe(6)
  })

  test('leave every sound move to a bot', () => {
    const recording = sampleRound(mission, 1, 'safe')
    const [, unchanged] = firstSamplesOf(recording)
    expect(unchanged.plan.changes).toHaveLength(inputsOf(recording).filter(({ kind }) => kind === 'act').length)
  })
})
