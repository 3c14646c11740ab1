import { expect, test } from 'vitest'
import { pinnedRounds } from './pinned.ts'
import { correctRulesPlan, formatViolation, playChecked, reproCommand, missionOf, metricsWithBounds } from './rounds.ts'
import { parseSimRequest } from '../../../server/cli/parse-sim-request.ts'

for (const { mission, plan, reason } of pinnedRounds) {
  test(`${mission}, seed ${plan.seed}: ${reason}`, () => {
    const { violations, metrics } = playChecked(mission, plan)
    expect(
      violations.map(violation => formatViolation(mission, violation)),
      `${reproCommand(mission, plan)}`,
    ).toEqual([])
    for (const [id, { percentileBounds }] of metricsWithBounds(missionOf(mission))) {
      expect(metrics[id] ?? Infinity, `${id}: ${reproCommand(mission, plan)}`).toBeLessThanOrEqual(
        percentileBounds?.[100] ?? Infinity,
      )
    }
  })
}

test('the command printed on failure parses to the options of the same round', () => {
  for (const seed of [7, 10]) {
    const plan = correctRulesPlan(missionOf('election'), seed)
    const args = reproCommand('election', plan).split(' ')
    expect(args.slice(0, 6).join(' ')).toBe('npm run -s netsplit -- sim')
    expect(parseSimRequest(args.slice(6)).plan).toEqual(plan)
  }
})
