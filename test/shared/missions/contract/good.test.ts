import { describe, expect, test } from 'vitest'
import { missions } from '#shared/missions/index.ts'
import { sampleSize, seedsUpTo } from '../../../sample-sizes.ts'
import { playGood } from './good.ts'
import { goodPlan, playWatched } from './rounds.ts'
import { searchedMissions } from '../../../missions.ts'

const ROUNDS = sampleSize({ test: 12, soak: 10_000 })

describe.each(Object.entries(searchedMissions))('%s', (id, { misconceptions }) => {
  test(`bots that play well violation nothing in ${ROUNDS} rounds of random chaos, and return in time`, () =>
    playGood(id, 1, ROUNDS))

  test('in as many rounds somebody is found out who believes what breaks an invariant', () => {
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

describe('the recovery of sharding', () => {
  const recoveryMs = (seed: number, rules: string) =>
    playWatched('sharding', { ...goodPlan(missions['sharding']!, seed), rules }).metrics['recovery']

  test('seed 610: two minutes in which nobody asks for a range do not count', () =>
    expect(recoveryMs(610, 'good')).toBeLessThan(30_000))

  test('a range that is lost for good does', () =>
    expect(seedsUpTo(12).some(seed => (recoveryMs(seed, 'send-once') ?? 0) > 120_000)).toBe(true))
})
