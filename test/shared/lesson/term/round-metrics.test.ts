import { describe, expect, test } from 'vitest'
import { computeRoundMetrics } from '#shared/lesson/term/round-metrics.ts'
import { missions } from '#shared/missions/index.ts'
import { encodeRecording } from '#shared/recording/format.ts'
import { replay } from '#shared/recording/replay.ts'
import { buildReport } from '#shared/review/report/index.ts'
import { playDecisionCards } from '../../missions/card-students.ts'

const mission = missions['election']!

describe.each([
  ['an ordinary round', { level: 'L2' }, true],
  ['a round at help level L3', { level: 'L3' }, false],
  ['a challenge with cards', { stage: 'challenge', level: 'L2' }, false],
] as const)('%s of this version', (_title, settings, isScored) => {
  const play = () => playDecisionCards(mission, { seed: 1, seats: [0], durationMs: 20_000, ...settings })

  test(`counts as attended, and is scored: ${isScored}`, () => {
    const { result, seats } = computeRoundMetrics(mission, encodeRecording(play()))!
    expect([result !== null, seats[0]?.played]).toEqual([isScored, 100])
  })

  test(`has stars in its report: ${isScored}`, () =>
    expect(buildReport(replay(mission, play()), mission).result !== null).toBe(isScored))
})
