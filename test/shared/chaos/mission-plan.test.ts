import { describe, expect, test } from 'vitest'
import { jitterSteps, fitStepsToRound } from '#shared/chaos/mission-plan.ts'
import { LAP_MS } from '#shared/sim/model/plan.ts'
import { missions } from '#shared/missions/index.ts'
import type { MissionStep } from '#shared/sim/model/plan.ts'
import { sampleCases } from '../../helpers/sample-sizes.ts'
import { testPlanOf } from '../missions/test-plans.ts'
import { testSteps, withPlan } from '../missions/test-rounds.ts'

const seeds = Array.from({ length: 200 }, (_, n) => n + 1)
const timesOf = (steps: readonly MissionStep[]): number[] => steps.map(({ atMs }) => atMs)
const crashAt = (atMs: number): MissionStep => ({
  do: 'fault',
  atMs,
  type: 'crash',
  params: { nodes: ['any'] },
  durationMs: 5_000,
})

describe.each(Object.entries(missions))('the test plan of %s', (_, mission) => {
  const planOf = (seed: number, durationMs = LAP_MS) => testSteps(mission, seed, durationMs)

  test('fits a round of one lap', () => {
    expect(planOf(1)).toHaveLength(testPlanOf(mission).length)
  })

  test('has times that are determined by the seed and vary between seeds', () => {
    const plans = seeds.map(seed => planOf(seed))
    expect(new Set(plans.map(plan => timesOf(plan).join())).size).toBeGreaterThan(0.9 * seeds.length)
    expect(seeds.map(seed => planOf(seed))).toEqual(plans)
  })

  test('delays each step by every whole second up to `jitterMs` and changes nothing else', () => {
    const plans = seeds.map(seed => planOf(seed))
    for (const [index, { jitterMs = 0, ...step }] of testPlanOf(mission).entries()) {
      const allowed = Array.from({ length: jitterMs / 1_000 + 1 }, (_, second) => step.atMs + 1_000 * second)
      expect(new Set(plans.map(plan => plan[index]?.atMs))).toEqual(new Set(allowed))
      expect({ ...plans[0]?.[index], atMs: step.atMs }).toEqual(step)
    }
  })

  test('draws new delays in each lap', () => {
    const repeats = seeds.filter(seed => {
      const times = timesOf(planOf(seed, 3 * LAP_MS))
        .filter(atMs => atMs < 2 * LAP_MS)
        .map(atMs => atMs % LAP_MS)
      expect(times).toHaveLength(2 * testPlanOf(mission).length)
      return times.slice(0, testPlanOf(mission).length).join() === times.slice(testPlanOf(mission).length).join()
    })
    expect(repeats.length).toBeLessThan(3)
  })

  test("is a prefix of a longer round's plan, with no fault in the last ten seconds", () => {
    for (const seed of sampleCases(seeds.slice(0, 20), 3))
      for (let durationMs = 30_000; durationMs < 3 * LAP_MS; durationMs += 30_000) {
        const plan = planOf(seed, durationMs)
        expect(plan).toEqual(planOf(seed, 3 * LAP_MS).slice(0, plan.length))
        expect(Math.max(...timesOf(plan))).toBeLessThanOrEqual(durationMs - 10_000)
      }
  })
})

test('keeps a step only if it is at time 0 or at least 20 s before the end', () => {
  const mission = withPlan(missions['election']!, [0, 40_000, 40_001].map(crashAt))
  expect(timesOf(fitStepsToRound(mission, 60_000))).toEqual([0, 40_000])
  expect(timesOf(fitStepsToRound(mission, 5_000))).toEqual([0])
})

test('does not delay steps without `jitterMs`', () => {
  const steps = [crashAt(1_234), crashAt(50_000)]
  for (const seed of seeds) expect(jitterSteps(steps, seed)).toEqual(steps)
})
