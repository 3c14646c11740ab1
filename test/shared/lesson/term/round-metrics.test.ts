import { describe, expect, test } from 'vitest'
import { computeRoundMetrics } from '#shared/lesson/term/round-metrics.ts'
import { missions } from '#shared/missions/index.ts'
import { encodeRecording } from '#shared/recording/format.ts'
import { replay } from '#shared/recording/replay.ts'
import { buildReport } from '#shared/review/report/index.ts'
import type { Input } from '#shared/sim/model/inputs.ts'
import { play as playScripted } from '../../analysis/scripted-students.ts'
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

  test(`has a result in its report: ${isScored}`, () =>
    expect(buildReport(replay(mission, play()), mission).result !== null).toBe(isScored))
})

describe('attendance in a new round', () => {
  const LEAVES: Input = { kind: 'seat', atMs: 1, seat: 0, playedBy: 'bot', reason: 'absent' }

  test.each<[string, string, Input[], true | undefined, number?]>([
    ['answers', 'good', [], undefined],
    ['answers, and leaves after half of it', 'good', [{ ...LEAVES, atMs: 60_000 }], undefined],
    ['is offered no card before it ends', 'idle', [], undefined, 1 / 60],
    ['answers none of the cards', 'idle', [], true],
    ['leaves before the first card', 'idle', [LEAVES], true],
  ])('is judged for a student who %s', (_what, strategy, extraInputs, isIdle, minutes = 2) => {
    const { recording } = playScripted(mission, { seed: 4, level: 'L1', strategy, minutes, extraInputs })
    const seat = computeRoundMetrics(mission, encodeRecording(recording))?.seats[0]
    expect([Number(seat?.played) > 0, seat?.isIdle]).toEqual([true, isIdle])
  })
})
