import { expect } from 'vitest'
import type { Seed } from '#shared/sim/model/types.ts'
import { goodPlan, inWords, playWatched, repeat, missionOf, sharedMetrics } from './rounds.ts'

/**
 * Bots that play well, under random chaos: no safety breach at all, and once it is over every figure that states its
 * shares keeps them. A figure without a value is one whose time never came: it counts as late for ever. `rules`: those
 * of a misconception, to see that it is found out.
 */
export function playGood(id: string, from: Seed, to: Seed, rules = 'good'): void {
  const mission = missionOf(id)
  const shared = sharedMetrics(mission)
  // Some figure of a mission must say how soon what it is for is back: safety alone is kept best by doing nothing.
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
