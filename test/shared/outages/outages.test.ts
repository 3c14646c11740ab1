// `npm run bench -- outages` plays other seeds, and scripted students.

import { describe, expect, onTestFinished, test, vi } from 'vitest'
import { parsePlan } from '#shared/chaos/validate-plan.ts'
import { describeClassFinding } from '#shared/describe/outage.ts'
import { missions } from '#shared/missions/index.ts'
import { outages } from '#shared/outages/index.ts'
import { measureBots } from './runs.ts'

describe.each(outages)('the outage $id', outage => {
  const { plan, missionId, nodes, point } = outage

  test('has a plan that is valid as a file', () => {
    expect(parsePlan(missions, plan, { mission: missions[missionId]!, nodes })).toEqual({ ok: true, plan })
  })

  test('shows its point on bots with its own seed', () => {
    expect(measureBots(outage, 'before')).toBeGreaterThanOrEqual(point.min)
  })

  test('does not show it when cured', () => {
    expect(measureBots(outage, 'cured')).toBeLessThan(point.min)
  })

  test('does not show it without its faults', () => {
    vi.spyOn(plan, 'steps', 'get').mockReturnValue([])
    onTestFinished(() => void vi.restoreAllMocks())
    expect(measureBots(outage, 'before')).toBeLessThan(point.min)
  })
})

test.each([
  [[2], 'In your round: a leader was deposed 2 times.'],
  [[0, 0], 'In your round: no leader was deposed.'],
  [[1, 0, 3], 'It happened in 2 of 3 clusters. In cluster 2: a leader was deposed 3 times.'],
])('a class whose clusters measured %j is told “%s”', (values, sentence) => {
  const clusters = values.map((value, index) => ({ name: `cluster ${index}`, value }))
  expect(describeClassFinding('cloudflare-2020', clusters)).toBe(sentence)
})
