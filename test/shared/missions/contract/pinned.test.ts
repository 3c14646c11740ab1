import { expect, test } from 'vitest'
import { parseSimRequest } from '#server/cli/sim-request.ts'
import { pinned } from './pinned.ts'
import { goodPlan, inWords, playWatched, repeat, missionOf, sharedMetrics } from './rounds.ts'

for (const { mission, plan, why } of pinned) {
  test(`${mission}, seed ${plan.seed}: ${why}`, () => {
    const { violations, metrics } = playWatched(mission, plan)
    expect(
      violations.map(one => inWords(mission, one)),
      `${repeat(mission, plan)}`,
    ).toEqual([])
    for (const [id, { percentileBounds }] of sharedMetrics(missionOf(mission))) {
      expect(metrics[id] ?? Infinity, `${id}: ${repeat(mission, plan)}`).toBeLessThanOrEqual(
        percentileBounds?.find(({ percent }) => percent === 100)?.atMost ?? Infinity,
      )
    }
  })
}

test('the command printed on failure parses to the options of the same round', () => {
  for (const seed of [7, 10]) {
    const plan = goodPlan(missionOf('election'), seed)
    const words = repeat('election', plan).split(' ')
    expect(words.slice(0, 6).join(' ')).toBe('npm run -s netsplit -- sim')
    expect(parseSimRequest(words.slice(6))?.plan).toEqual(plan)
  }
})
