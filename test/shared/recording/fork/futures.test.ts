import { describe, expect, test } from 'vitest'
import { createFutureRunner, futureSeed } from '#shared/recording/fork/futures.ts'
import { forkOriginOf, runFork } from '#shared/recording/fork/run.ts'
import { recordHeadlessRound } from '#shared/recording/play-headless.ts'
import type { ReplayResult } from '#shared/recording/replay.ts'
import { missions } from '#shared/missions/index.ts'
import type { Fact } from '#shared/sim/model/facts.ts'
import { play } from '../../analysis/scripted-students.ts'
import { sampleSize, sampleCases } from '../../../sample-sizes.ts'
import { sampleMissions } from '../../../missions.ts'
import { replay } from '../../../recordings.ts'

const round = (id: string, rules: string, seed: number): ReplayResult =>
  replay(
    recordHeadlessRound(missions[id]!, { seed, nodes: 5, durationMs: 240_000, rules, chaos: 'default', level: 'L2' }),
  )
const FUTURES = sampleSize({ test: 18, soak: 60 })
const numbers = (count: number): number[] => Array.from({ length: count }, (_, index) => index + 1)

describe.each(sampleMissions('election'))('futures of $id', { tags: 'slow' }, mission => {
  const { id } = mission

  test('future n is the same from any checkpoint, prepared or not, with or without a digest', () => {
    const replayed = replay(play(mission, { seed: 5, level: 'L1', strategy: 'good' }).recording)
    const atMs = 150_000
    const plan = { atMs, changes: [] }
    const origin = forkOriginOf(mission, replayed, atMs)
    const far = { ...origin, checkpoint: replayed.checkpoints[0]! }
    const runPrepared = createFutureRunner(origin, plan)
    for (const n of sampleCases([50, 1, 2], 1)) {
      const facts: Fact[][] = [[], []]
      for (const [index, from] of [far, origin].entries())
        runFork({ ...from, facts: null }, plan, {
          forkSeed: futureSeed(replayed.recording.header.seed, n),
          sink: fact => facts[index]!.push(fact),
          ...(index === 0 ? {} : { skipDigest: true as const }),
        })
      expect(facts[1]).toEqual(facts[0])
      expect(facts[0]!.length).toBeGreaterThan(100)
      expect(runPrepared(n)).toEqual(facts[0]!.filter(({ kind }) => kind === 'violated'))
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
        numbers(FUTURES / 6).flatMap(n =>
          runPrepared(n).filter(({ invariant }) => safetyInvariants.includes(invariant)),
        ),
      ).toEqual([])
    }
  })
})
