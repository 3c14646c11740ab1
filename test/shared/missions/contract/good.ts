import { expect } from 'vitest'
import type { Seed } from '#shared/sim/model/types.ts'
import { goodPlan, inWords, playWatched, repeat, missionOf, sharedMetrics } from './rounds.ts'

/**
 * Plays one round of bots under random faults per seed. Fails on any violation, or if a metric exceeds its percentile
 * bounds. A metric without a value counts as infinite. Pass a misconception as `rules` to check that it is detected.
 */
export function playGood(id: string, from: Seed, to: Seed, rules = 'good'): void {
  const mission = missionOf(id)
  const shared = sharedMetrics(mission)
  // Every mission needs a bounded recovery metric, because doing nothing is trivially safe.
  expect(shared.map(([name]) => name)).not.toEqual([])
  const values = new Map<string, { seed: Seed; value: number }[]>(shared.map(([name]) => [name, []]))
  for (let seed = from; seed <= to; seed++) {
    const plan = { ...goodPlan(mission, seed), rules }
    const { violations, metrics } = playWatched(id, plan)
    if (violations.length > 0)
      expect.fail(`${violations.map(one => inWords(id, one)).join('\n')}\nRepeat: ${repeat(id, plan)}`)
    for (const [name, all] of values) all.push({ seed, value: metrics[name] ?? Infinity })
  }
  for (const [name, { title, percentileBounds = [] }] of shared) {
    for (const { percent, atMost } of percentileBounds) {
      const all = values.get(name) ?? []
      const late = all.filter(({ value }) => value > atMost)
      const allowed = Math.floor((all.length * (100 - percent)) / 100)
      const first = late[0]
      if (first === undefined || late.length <= allowed) continue
      expect.fail(
        `${title}: more than ${atMost} in ${late.length} of ${all.length} rounds; ${allowed} may. ` +
          `The first one: ${first.value}. Repeat: ${repeat(id, { ...goodPlan(mission, first.seed), rules })}`,
      )
    }
  }
}
