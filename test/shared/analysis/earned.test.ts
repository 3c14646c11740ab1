import { describe, expect, test } from 'vitest'
import { watchEarned } from '#shared/analysis/earned.ts'
import { aggregateParRuns, parOfRecordingText, createParRunner, PAR_RUN_COUNT } from '#shared/report/par.ts'
import { forkOriginOf } from '#shared/fork/run.ts'
import { encodeRecording } from '#shared/recording/format.ts'
import { recordInputs, recordHeadlessRound, roundStartOf } from '#shared/recording/play-headless.ts'
import { replay } from '#shared/recording/replay.ts'
import { missions } from '#shared/missions/index.ts'
import type { Fact } from '#shared/sim/model/facts.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import { sampleSize, seedsUpTo } from '../../sample-sizes.ts'
import { meanScoreOf } from './strategies.ts'
import { play } from './scripted-students.ts'
import { createSettings } from '#shared/recording/header.ts'
import { engineMissions } from '../../missions.ts'

const testedMissions = Object.values(engineMissions) as Mission[]
const ROUNDS = sampleSize({ test: 4, soak: 500 })

describe.each(testedMissions.map(item => [item.id, item] as const))('%s', (_id, mission) => {
  const good = meanScoreOf(mission, 'good', ROUNDS).total

  test.each(['idle', 'refusing'])('a cluster that is %s scores less than one that plays correctly', strategy => {
    expect(meanScoreOf(mission, strategy, ROUNDS).total).toBeLessThan(good)
  })

  // A gamble that usually pays off needs many rounds to show its cost.
  const gambles = Object.entries(mission.protocol.misconceptions).flatMap(([id, { violates }]) =>
    violates.length > 0 ? [id] : [],
  )
  test.each(ROUNDS > 100 ? gambles : [])('misconception "%s" does not score more than correct play', strategy => {
    expect(meanScoreOf(mission, strategy, ROUNDS).total).toBeLessThanOrEqual(good)
  })
})

test('rewards a served client and penalises a wrong answer', () => {
  const store = missions['quorum-store'] as Mission
  const watch = watchEarned(store, { seed: 1, settings: { nodes: 3, level: 'L2', chosen: { wrongCosts: 7 } } })
  const facts = [
    { kind: 'replied', node: 'A', reply: { kind: 'value' } },
    { kind: 'replied', node: 'A', reply: { kind: 'stored' } },
    { kind: 'replied', reply: { kind: 'failed', hadNoEffect: true } },
    { kind: 'violated', severity: 'severe', before: [1], because: [] },
    { kind: 'violated', severity: 'minor', before: [0], because: [] },
  ]
  facts.forEach((fact, n) => watch.onFact({ before: [], because: [], ...fact, n } as unknown as Fact))
  expect(watch.result(1_000)).toEqual({ right: 1, wrong: 1, wrongCosts: 7, forfeited: 0, total: -6, seats: [-6, 0, 0] })
})

test('penalises a cascade of violations once, and never rewards a wrong answer', () => {
  const log = missions['replicated-log'] as Mission
  const watch = watchEarned(log, { seed: 1, settings: { nodes: 3, level: 'L2' } })
  const { cascadeMs = 0 } = log.scoring.pay
  const violation = { kind: 'violated', severity: 'severe' }
  const facts = [
    { ...violation, atMs: 0 },
    { kind: 'replied', node: 'A', reply: { kind: 'result' }, atMs: 1 },
    { ...violation, atMs: cascadeMs - 1, before: [1] },
    { ...violation, atMs: cascadeMs },
  ]
  facts.forEach((fact, n) => watch.onFact({ before: [], because: [], ...fact, n } as unknown as Fact))
  expect(watch.result(cascadeMs)).toMatchObject({ right: 0, wrong: 2 })
})

test('the reference score is a deterministic median close to what bots scored', () => {
  const election = missions['election'] as Mission
  const recording = recordHeadlessRound(election, {
    seed: 3,
    nodes: 5,
    durationMs: 300_000,
    rules: 'good',
    chaos: 'default',
  })
  const replayed = replay(recording)
  const round = createParRunner(forkOriginOf(election, replayed, 0))
  const rounds = Array.from({ length: 15 }, (_, n) => round(n + 1))
  const par = aggregateParRuns(rounds)!
  const watch = watchEarned(election, recording.header)
  for (const fact of replayed.facts) watch.onFact(fact)
  expect(aggregateParRuns([])).toBeNull()
  expect(PAR_RUN_COUNT).toBe(100)
  expect(round(1)).toEqual(rounds[0])
  expect(par.low).toBeLessThan(par.high)
  // Every reply is credited to some seat.
  expect(rounds.map(({ seats, right }) => seats.reduce((sum, item) => sum + item, 0) - right)).toEqual(
    rounds.map(() => 0),
  )
  expect(par.seats.map(({ low, total, high }) => low <= total && total <= high)).toEqual([true, true, true, true, true])
  expect(par.total).toBeGreaterThanOrEqual(par.low)
  expect(Math.abs(par.total - watch.result(replayed.endMs).total)).toBeLessThan(10)
})

test('computes the reference score from text, but not for a damaged or foreign recording', () => {
  const recording = recordHeadlessRound(missions['election'] as Mission, {
    seed: 3,
    nodes: 3,
    durationMs: 60_000,
    rules: 'good',
    chaos: 'none',
  })
  const text = encodeRecording(recording)
  const older = { ...recording, header: { ...recording.header, simVersion: 0 } }
  expect(parOfRecordingText(text)).toMatchObject({ rounds: PAR_RUN_COUNT })
  expect([
    parOfRecordingText(text.slice(0, text.length / 2)),
    parOfRecordingText('x'),
    parOfRecordingText(encodeRecording(older)),
  ]).toEqual([null, null, null])
})

test('penalises a stale read once even if it violates two invariants', () => {
  const watch = watchEarned(missions['quorum-store'] as Mission, roundStartOf({ seed: 1, nodes: 3 }))
  const facts = [
    { kind: 'replied', node: 'A', reply: { kind: 'stored' } },
    { kind: 'replied', node: 'B', reply: { kind: 'value' } },
    { kind: 'violated', invariant: 'linearizable', severity: 'severe', because: [0, 1] },
    { kind: 'violated', invariant: 'read-your-writes', severity: 'severe', because: [0, 1] },
  ]
  facts.forEach((fact, n) => watch.onFact({ before: [], because: [], ...fact, n } as unknown as Fact))
  const earned = watch.result(1_000)
  expect(earned).toMatchObject({ right: 1, wrong: 1, seats: [1, -earned.wrongCosts, 0] })
})

test('without clients, scores a seat by its share of correct beliefs minus its violations', () => {
  const watch = watchEarned(missions['heartbeat'] as Mission, roundStartOf({ seed: 1, nodes: 3 }))
  // C is down for the second half of the round. A suspects it at once, and B never does.
  const facts = [
    { kind: 'crashed', node: 'C' },
    { kind: 'acted', node: 'A', action: { kind: 'suspect', peer: 'C' } },
    { kind: 'violated', severity: 'severe', values: { node: 'B' } },
  ]
  facts.forEach((fact, n) => watch.onFact({ before: [], because: [], atMs: 50_000, ...fact, n } as unknown as Fact))
  const { seats, wrongCosts } = watch.result(100_000)
  expect(seats).toEqual([100, 75 - wrongCosts, 100])
})

test('correct bots match the reference score when faults target the leader', () => {
  const election = missions['election'] as Mission
  const overPar = seedsUpTo(12).map(seed => {
    const replayed = replay(
      recordHeadlessRound(election, { seed, nodes: 5, durationMs: 300_000, rules: 'good', chaos: 'default' }),
    )
    const watch = watchEarned(election, replayed.recording.header)
    for (const fact of replayed.facts) watch.onFact(fact)
    return (
      watch.result(replayed.endMs).total -
      aggregateParRuns(seedsUpTo(7).map(createParRunner(forkOriginOf(election, replayed, 0))))!.total
    )
  })
  // If faults hit the same node ids instead, the bots would score six points less.
  expect(Math.abs(overPar.reduce((sum, item) => sum + item, 0) / overPar.length)).toBeLessThan(2.5)
})

test('in heartbeat, never suspecting a peer loses a round with a long partition', () => {
  const heartbeat = missions['heartbeat'] as Mission
  const extraInputs = [
    { kind: 'fault', atMs: 20_000, id: 'cut', type: 'partition', params: { side: ['A', 'B'] }, durationMs: 90_000 },
  ] as const
  const [idle = 0, good = 0] = ['idle', 'good'].map(strategy => {
    const { recording } = play(heartbeat, {
      seed: 1,
      level: 'L2',
      strategy,
      allStudents: true,
      minutes: 3,
      chaos: false,
      extraInputs,
    })
    const watch = watchEarned(heartbeat, recording.header)
    for (const fact of replay(recording).facts) watch.onFact(fact)
    return watch.result(180_000).total
  })
  expect(idle).toBeLessThan(good - 10)
})

test('reference bots fix non-overlapping quorums, so doing nothing cannot beat them', () => {
  const store = missions['quorum-store'] as Mission
  const replayed = seedsUpTo(12)
    .map(seed => {
      const settings = createSettings(
        store,
        seed,
        3,
        300_000,
        'L2',
        ['bot', 'bot', 'bot'],
        {},
        { readQuorum: 1, writeQuorum: 1 },
      )
      return replay(recordInputs(store, seed, settings, [{ kind: 'end', atMs: 300_000 }]))
    })
    .find(({ violations }) => violations.length > 0)
  if (replayed === undefined) throw new Error('R 1 and W 1 broke nothing')
  expect(aggregateParRuns(seedsUpTo(5).map(createParRunner(forkOriginOf(store, replayed, 0))))?.low).toBeGreaterThan(10)
})
