import { expect } from 'vitest'
import type { Seed } from '#shared/sim/model/types.ts'
import { correctRulesPlan, formatViolation, playChecked, reproCommand, missionOf, metricsWithBounds } from './rounds.ts'

/**
 * Plays one round of bots under random faults per seed. Fails on any violation, or if a metric exceeds its percentile
 * bounds. A metric without a value counts as infinite. Pass a misconception as `rules` to check that it is detected.
 */
export function expectSafeAndLive(id: string, firstSeed: Seed, lastSeed: Seed, rules = 'good'): void {
  const mission = missionOf(id)
  const boundedMetrics = metricsWithBounds(mission)
  // Every mission needs a bounded recovery metric, because doing nothing is trivially safe.
  expect(boundedMetrics.map(([name]) => name)).not.toEqual([])
  const values = new Map<string, { seed: Seed; value: number }[]>(boundedMetrics.map(([name]) => [name, []]))
  for (let seed = firstSeed; seed <= lastSeed; seed++) {
    const plan = { ...correctRulesPlan(mission, seed), rules }
    const { violations, metrics } = playChecked(id, plan)
    if (violations.length > 0)
      expect.fail(
        `${violations.map(violation => formatViolation(id, violation)).join('\n')}\nRepeat: ${reproCommand(id, plan)}`,
      )
    for (const [name, samples] of values) samples.push({ seed, value: metrics[name] ?? Infinity })
  }
  for (const [name, { title, percentileBounds = [] }] of boundedMetrics) {
    for (const { percent, atMost } of percentileBounds) {
      const samples = values.get(name) ?? []
      const exceeding = samples.filter(({ value }) => value > atMost)
      const allowed = Math.floor((samples.length * (100 - percent)) / 100)
      const first = exceeding[0]
      if (first === undefined || exceeding.length <= allowed) continue
      expect.fail(
        `${title}: more than ${atMost} in ${exceeding.length} of ${samples.length} rounds; ${allowed} may. ` +
          `The first one: ${first.value}. Repeat: ${reproCommand(id, { ...correctRulesPlan(mission, first.seed), rules })}`,
      )
    }
  }
}
