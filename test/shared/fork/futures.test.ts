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
import { recordRound } from '#shared/recording/play-headless.ts'
import { replay } from '#shared/recording/replay.ts'
import type { ReplayResult } from '#shared/recording/replay.ts'
import { scenarios } from '#shared/missions/index.ts'
import type { Fact } from '#shared/sim/model/facts.ts'
import { play } from '../analysis/decisions.ts'
import { draws, firstOf } from '../../draws.ts'
import { engineMissions } from '../../missions.ts'

const round = (id: string, rules: string, seed: number): ReplayResult =>
  replay(recordRound(scenarios[id]!, { seed, nodes: 5, durationMs: 240_000, rules, chaos: 'default', level: 'L2' }))
const FUTURES = draws({ test: 18, soak: 60 })
const numbers = (to: number): number[] => Array.from({ length: to }, (_, at) => at + 1)

describe.each(Object.keys(engineMissions))('futures of %s', id => {
  const mission = scenarios[id]!

  test('future n is the same from any checkpoint, prepared or not, with or without a digest', () => {
    const played = replay(play(mission, { seed: 5, level: 'L1', who: 'good' }).recording)
    const atMs = 150_000
    const plan = { atMs, changes: [] }
    const origin = forkOriginOf(mission, played, atMs)
    const far = { ...origin, checkpoint: played.checkpoints[0]! }
    const ready = createFutureRunner(origin, plan)
    for (const n of firstOf([50, 1, 2], 1)) {
      const facts: Fact[][] = [[], []]
      const forks = [far, { ...origin, facts: null }].map((from, at) =>
        runFork({ ...from, facts: null }, plan, {
          forkSeed: futureSeed(played.recording.header.seed, n),
          sink: fact => facts[at]!.push(fact),
          ...(at === 0 ? {} : { skipDigest: true as const }),
        }),
      )
      expect(facts[1]).toEqual(facts[0])
      expect(facts[0]!.length).toBeGreaterThan(100)
      expect([ready(n), runFuture(far, plan, n)]).toEqual([forks[0]!.violated, forks[1]!.violated])
    }
  })

  test('no future violates safety with correct rules, at several fork times', () => {
    const played = round(id, 'good', 3)
    const safe = Object.keys(mission.invariants).filter(
      invariant => mission.invariants[invariant]!.severity !== 'liveness',
    )
    for (const atMs of firstOf([90_000, 239_000, 0, 40_000, 150_000], 2)) {
      const ready = createFutureRunner(forkOriginOf(mission, played, atMs), { atMs, changes: [] })
      expect(numbers(FUTURES / 6).flatMap(n => ready(n).filter(invariant => safe.includes(invariant)))).toEqual([])
    }
  })
})

test('a violation before the fork persists in all futures, and an earlier fix prevents it', () => {
  const mission = scenarios['quorum-store']!
  const played = round('quorum-store', 'last-clock-wins', 36)
  const first = played.violations.find(({ claim: invariant }) => invariant === 'linearizable')!
  const sharesAt = (atMs: number, beliefs: boolean, of = FUTURES) =>
    numbers(of)
      .map(
        createFutureRunner(forkOriginOf(mission, played, atMs), {
          atMs,
          changes: beliefs
            ? []
            : played.recording.header.nodes.map((_, seat) => ({ kind: 'play', seat, misconception: null })),
        }),
      )
      .reduce(countFuture, NO_FUTURES)
  expect(first.atMs).toBeGreaterThan(10_000)
  expect(sharesAt(first.atMs + 1, true)).toMatchObject({
    total: FUTURES,
    violating: FUTURES,
    byInvariant: { linearizable: FUTURES },
  })
  expect(sharesAt(first.atMs + 1, false).byInvariant['linearizable']).toBe(FUTURES)
  // Forked at time 0, some futures violate it with the misconception, and none without.
  expect(sharesAt(0, true, 60).byInvariant['linearizable']).toBeGreaterThan(0)
  expect(sharesAt(0, false).byInvariant['linearizable'] ?? 0).toBe(0)
})

test('the point of no return is the first time from which the share stays at 95% or more', () => {
  const curve = (...percents: number[]) =>
    pointOfNoReturn(percents.map((percent, at) => ({ atMs: at * 1_000, percent })))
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
