import { describe, expect, test } from 'vitest'
import { waitActionFor } from '#shared/analysis/decisions/situations.ts'
import { computeResultInSteps } from '#shared/analysis/round-result.ts'
import type { ResultWatcher } from '#shared/analysis/round-result.ts'
import { countMistakes } from '#shared/lesson/mistakes/kinds.ts'
import { missions } from '#shared/missions/index.ts'
import { recordInputs } from '#shared/recording/play-headless.ts'
import { runToCompletion } from '#shared/recording/run-to-completion.ts'
import { buildReport } from '#shared/review/report/index.ts'
import type { Input } from '#shared/sim/model/inputs.ts'
import { NEEDLESS } from '#shared/sim/model/mistake.ts'
import { isAdversary } from '#shared/sim/model/secret-roles.ts'
import { isWait } from '#shared/sim/model/wait.ts'
import { replay } from '../../helpers/recordings.ts'
import { answerCarelessly, answerCorrectly, runDecisionCards, scoreDecisionCards } from '../missions/card-students.ts'
import type { DecisionCardRoundOptions, Strategy } from '../missions/card-students.ts'

const store = missions['quorum-store']!
const ALONE = { seed: 1, stage: 'guided', seats: [0], paceMs: 1_000, untilMs: 120_000 } as const

const countsOf = ({ quality }: ResultWatcher, id = store.id) =>
  Object.fromEntries(
    countMistakes(id, quality.studentMistakes()).map(({ code, made, met }) => [code, `${made}/${met}`]),
  )
const play = (options: Partial<DecisionCardRoundOptions>, id = store.id) =>
  countsOf(scoreDecisionCards(missions[id]!, { ...ALONE, ...options }), id)

describe('a student among bots', () => {
  test('makes a mistake with a press that they withdraw after the warning', () => {
    const watcher = scoreDecisionCards(store, { ...ALONE, blindStrategy: keys => ['1', keys.at(-1)!] })
    const wrong = watcher.quality.decisions().filter(({ mistake }) => mistake?.severity === 'unsafe')
    expect(new Set(wrong.map(({ kind }) => kind))).toEqual(new Set(['warned']))
    expect(countsOf(watcher)).toMatchObject({ replyBeforeQuorum: '1/1' })
  })

  test('meets a mistake by rightly waiting without a press', () => {
    const strategy: Strategy = turn => {
      const answer = answerCorrectly(turn)
      return answer !== null && isWait(answer) ? null : answer
    }
    expect(play({ strategy })).toMatchObject({ replyBeforeQuorum: '0/1' })
  })

  test('faces as many decisions as they answer, however long they think', () => {
    const watcher = scoreDecisionCards(store, { ...ALONE, paceMs: 8_000 })
    const { met = [] } = watcher.quality.studentMistakes()[0] ?? {}
    const presses = watcher.quality.decisions().filter(({ kind }) => kind !== 'late')
    expect(presses.length).toBeGreaterThan(5)
    expect(met).toHaveLength(presses.length)
  })

  test('meets nothing if they never press, and neither does their stand-in', () =>
    expect(play({ strategy: () => null, stopsHalfway: 'absent', untilMs: 200_000 })).toEqual({}))

  test('makes the mistake of delay with a wrong Wait, but not by being slow', () => {
    expect(play({ strategy: ({ situation }) => waitActionFor(situation) })).toMatchObject({ delay: '1/1' })
    const slow = scoreDecisionCards(store, { ...ALONE, paceMs: 20_000 })
    expect(slow.result().moves.late).toBeGreaterThan(0)
    expect(countsOf(slow)).toMatchObject({ delay: '0/1' })
  })

  test('meets the mistakes in a timestamp only at L0, where they type it', () => {
    expect(play({ level: 'L0' }, 'logical-clocks')).toMatchObject({ wrongClock: '0/1', wrongVector: '0/1' })
    expect(play({ level: 'L1' }, 'logical-clocks')).not.toHaveProperty('wrongClock')
  })

  test.each([
    [[4], '0/1'],
    [[1], '1/1'],
    [[1, 4], '0/1'],
  ])('who moves a slider through %j counts as %s', (sizes, noOverlap) => {
    const settings = () => sizes.map(size => ({ kind: 'set-quorum-sizes', readQuorum: size, writeQuorum: size }))
    expect(play({ stage: 'challenge', settings })).toEqual({ noOverlap })
  })
})

test('a secret adversary neither meets nor makes a mistake, whatever judge says', () => {
  const byzantine = missions['byzantine']!
  const strict = { ...byzantine, protocol: { ...byzantine.protocol, judge: () => NEEDLESS } }
  let pressCount = 0
  const strategy: Strategy = turn => {
    if (!isAdversary(turn.mission, turn.self)) return null
    pressCount++
    return answerCarelessly(100)(turn)
  }
  expect(countsOf(scoreDecisionCards(strict, { ...ALONE, seats: [0, 1, 2, 3, 4], strategy }), strict.id)).toEqual({})
  expect(pressCount).toBeGreaterThan(0)
})

describe('a seat that changes hands', () => {
  const { seed, settings, inputs } = runDecisionCards(store, { ...ALONE, blindStrategy: () => ['1'] })
  const atMs = 60_000
  function handOver(reason?: 'latecomer') {
    const handover: Input[] = [
      { kind: 'seat', atMs, seat: 0, playedBy: 'bot', reason: 'absent' },
      { kind: 'seat', atMs, seat: 0, playedBy: 'student', ...(reason && { reason }) },
    ]
    return recordInputs(
      store,
      seed,
      settings,
      [...inputs, ...handover].toSorted((a, b) => a.atMs - b.atMs),
    )
  }

  test.each([
    ['a returning student once', undefined, '1/1'],
    ['a latecomer separately', 'latecomer', '2/2'],
  ] as const)('counts %s', (_, reason, replyBeforeQuorum) =>
    expect(countsOf(runToCompletion(computeResultInSteps(handOver(reason), store)))).toMatchObject({
      replyBeforeQuorum,
    }),
  )

  test('has every wrong answer in its report, and marks those from before the latecomer', () => {
    const report = buildReport(replay(handOver('latecomer')), store)
    const all = report.seats.flatMap(({ wrongAnswers }) => wrongAnswers)
    expect(all).toHaveLength(report.result!.moves.wrong)
    expect(report.seats[0]?.wrongAnswers.filter(({ isByEarlierStudent }) => !isByEarlierStudent)).toEqual(
      all.filter(answer => answer.atMs > atMs),
    )
  })
})
