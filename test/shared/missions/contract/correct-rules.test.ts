import { describe, expect, test } from 'vitest'
import { missions } from '#shared/missions/index.ts'
import { seedsUpTo } from '../../../helpers/sample-sizes.ts'
import { expectSafeAndLive } from './bots.contract.ts'
import { correctRulesPlan, playChecked } from './rounds.ts'
import { tierOf } from '../../../helpers/missions.ts'

test('the rounds of random faults detect a misconception that violates an invariant', () => {
  const election = missions['election']!
  const play = (seed: number) => playChecked('election', { ...correctRulesPlan(election, seed), rules: 'eager' })
  expect(() => expectSafeAndLive(election, play)).toThrow('quorum-to-lead')
})

describe('the recovery metric of sharding', tierOf('sharding'), () => {
  const recoveryMs = (seed: number, rules: string) =>
    playChecked('sharding', { ...correctRulesPlan(missions['sharding']!, seed), rules }).metrics['recovery']

  test('seed 610: ignores two minutes in which no client requests a shard', () =>
    expect(recoveryMs(610, 'good')).toBeLessThan(30_000))

  test('counts a shard that is permanently lost', () =>
    expect(seedsUpTo(12).some(seed => (recoveryMs(seed, 'send-once') ?? 0) > 120_000)).toBe(true))
})
