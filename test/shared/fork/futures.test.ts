import { describe, expect, test } from 'vitest'
import {
  NO_FUTURES,
  runFuture,
  countFuture,
  createFutureRunner,
  futureSeed,
  pointOfNoReturn,
} from '#shared/fork/futures.ts'
import { forkOriginOf, runFork } from '#shared/fork/run.ts'
import { recordHeadlessRound } from '#shared/recording/play-headless.ts'
import type { ReplayResult } from '#shared/recording/replay.ts'
import { missions } from '#shared/missions/index.ts'
import type { Fact } from '#shared/sim/model/facts.ts'
import { play } from '../analysis/scripted-students.ts'
import { sampleSize, sampleCases } from '../../sample-sizes.ts'
import { sampledMissions } from '../../missions.ts'
import { replay } from '../../recordings.ts'

const round = (id: string, rules: string, seed: number): ReplayResult =>
  replay(
    recordHeadlessRound(missions[id]!, { seed, nodes: 5, durationMs: 240_000, rules, chaos: 'default', level: 'L2' }),
  )
const FUTURES = sampleSize({ test: 18, soak: 60 })
const numbers = (count: number): number[] => Array.from({ length: count }, (_, index) => index + 1)

describe.each(Object.keys(sampledMissions))('futures of %s', id => {
  const mission = missions[id]!

  test('future n is the same from any checkpoint, prepared or not, with or without a digest', () => {
    const replayed = replay(play(mission, { seed: 5, level: 'L1', strategy: 'good' }).recording)
    const atMs = 150_000
    const plan = { atMs, changes: [] }
    const origin = forkOriginOf(mission, replayed, atMs)
    const far = { ...origin, checkpoint: replayed.checkpoints[0]! }
    const runPrepared = createFutureRunner(origin, plan)
    for (const n of sampleCases([50, 1, 2], 1)) {
      const facts: Fact[][] = [[], []]
      const forks = [far, { ...origin, facts: null }].map((from, index) =>
        runFork({ ...from, facts: null }, plan, {
          forkSeed: futureSeed(replayed.recording.header.seed, n),
          sink: fact => facts[index]!.push(fact),
          ...(index === 0 ? {} : { skipDigest: true as const }),
        }),
      )
      expect(facts[1]).toEqual(facts[0])
      expect(facts[0]!.length).toBeGreaterThan(100)
      expect([runPrepared(n), runFuture(far, plan, n)]).toEqual([forks[0]!.violated, forks[1]!.violated])
    }
  })

  test('no future violates safety with correct rules, at several fork times', () => {
    const replayed = round(id, 'good', 3)
    const safetyInvariants = Object.keys(mission.scoring.invariants).filter(
      invariant => mission.scoring.invariants[invariant]!.severity !== 'liveness',
    )
    for (const atMs of sampleCases([90_000, 239_000, 0, 40_000, 150_000], 2)) {
      const runPrepared = createFutureRunner(forkOriginOf(mission, replayed, atMs), { atMs, changes: [] })
      expect(
        numbers(FUTURES / 6).flatMap(n => runPrepared(n).filter(invariant => safetyInvariants.includes(invariant))),
      ).toEqual([])
    }
  })
})

test('a violation before the fork persists in all futures, and an earlier fix prevents it', { tags: 'slow' }, () => {
  const mission = missions['quorum-store']!
  const replayed = round('quorum-store', 'last-clock-wins', 19)
  const first = replayed.violations.find(({ invariant }) => invariant === 'linearizable')!
  const countsAt = (atMs: number, withMisconceptions: boolean, total = FUTURES) =>
    numbers(total)
      .map(
        createFutureRunner(forkOriginOf(mission, replayed, atMs), {
          atMs,
          changes: withMisconceptions
            ? []
            : replayed.recording.header.nodes.map((_, seat) => ({ kind: 'play', seat, misconception: null })),
        }),
      )
      .reduce(countFuture, NO_FUTURES)
  expect(first.atMs).toBeGreaterThan(10_000)
  expect(countsAt(first.atMs + 1, true)).toMatchObject({
    total: FUTURES,
    violating: FUTURES,
    byInvariant: { linearizable: FUTURES },
  })
  expect(countsAt(first.atMs + 1, false).byInvariant['linearizable']).toBe(FUTURES)
  // Forked at time 0, some futures violate it with the misconception, and none without.
  expect(countsAt(0, true, 60).byInvariant['linearizable']).toBeGreaterThan(0)
  expect(countsAt(0, false).byInvariant['linearizable'] ?? 0).toBe(0)
})

test('the point of no return is the first time from which the share stays at 95% or more', () => {
  const curve = (...percents: number[]) =>
    pointOfNoReturn(percents.map((percent, index) => ({ atMs: index * 1_000, percent })))
  expect(curve(0, 20, 94.9, 95, 100)).toBe(3_000)
  expect(curve(100, 100)).toBe(0)
  expect(curve(100, 20, 100)).toBe(2_000)
  expect(curve(100, 100, 94)).toBeNull()
  expect(curve()).toBeNull()
})

test('countFuture counts each future once in total, and once per violated invariant', () => {
  expect([['a'], [], ['a', 'b']].reduce(countFuture, NO_FUTURES)).toEqual({
    total: 3,
    violating: 2,
    byInvariant: { a: 2, b: 1 },
  })
})
