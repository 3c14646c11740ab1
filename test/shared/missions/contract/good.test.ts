import { describe, expect, test } from 'vitest'
import { missions } from '#shared/missions/index.ts'
import { sampleSize, seedsUpTo } from '../../../sample-sizes.ts'
import { playGood } from './good.ts'
import { goodPlan, playWatched } from './rounds.ts'
import { searchedMissions } from '../../../missions.ts'

const ROUNDS = sampleSize({ test: 12, soak: 10_000 })

describe.each(Object.entries(searchedMissions))('%s', (id, { misconceptions }) => {
  test(`correct bots violate no invariant and recover in time in ${ROUNDS} rounds of random faults`, () =>
    playGood(id, 1, ROUNDS))

  test('the same number of rounds detects a misconception that violates an invariant', () => {
    const isFoundOut = (rules: string): boolean => {
      try {
        playGood(id, 1, ROUNDS, rules)
      } catch {
        return true
      }
      return false
    }
    expect(
      Object.keys(misconceptions).some(rules => misconceptions[rules]!.violates.length > 0 && isFoundOut(rules)),
    ).toBe(true)
  })
})

describe('the recovery metric of sharding', () => {
  const recoveryMs = (seed: number, rules: string) =>
    playWatched('sharding', { ...goodPlan(missions['sharding']!, seed), rules }).metrics['recovery']

  test('seed 610: ignores two minutes in which no client requests a shard', () =>
    expect(recoveryMs(610, 'good')).toBeLessThan(30_000))

  test('counts a shard that is permanently lost', () =>
    expect(seedsUpTo(12).some(seed => (recoveryMs(seed, 'send-once') ?? 0) > 120_000)).toBe(true))
})
