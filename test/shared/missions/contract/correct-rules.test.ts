import { describe, expect, test } from 'vitest'
import { missions } from '#shared/missions/index.ts'
import { sampleSize, seedsUpTo } from '../../../sample-sizes.ts'
import { expectSafeAndLive } from './correct-rules.ts'
import { correctRulesPlan, playChecked } from './rounds.ts'
import { searchedMissions } from '../../../missions.ts'

const ROUNDS = sampleSize({ fast: 4, test: 12, soak: 10_000 })

describe.each(Object.entries(searchedMissions))('%s', (id, { protocol: { misconceptions } }) => {
  test(`correct bots violate no invariant and recover in time in ${ROUNDS} rounds of random faults`, () =>
    expectSafeAndLive(id, 1, ROUNDS))

  test('the same number of rounds detects a misconception that violates an invariant', { tags: 'slow' }, () => {
    const isDetected = (rules: string): boolean => {
      try {
        expectSafeAndLive(id, 1, ROUNDS, rules)
      } catch {
        return true
      }
      return false
    }
    expect(
      Object.keys(misconceptions).some(rules => misconceptions[rules]!.violates.length > 0 && isDetected(rules)),
    ).toBe(true)
  })
})

describe('the recovery metric of sharding', () => {
  const recoveryMs = (seed: number, rules: string) =>
    playChecked('sharding', { ...correctRulesPlan(missions['sharding']!, seed), rules }).metrics['recovery']

  test('seed 610: ignores two minutes in which no client requests a shard', () =>
    expect(recoveryMs(610, 'good')).toBeLessThan(30_000))

  test('counts a shard that is permanently lost', () =>
    expect(seedsUpTo(12).some(seed => (recoveryMs(seed, 'send-once') ?? 0) > 120_000)).toBe(true))
})
