import { describe, expect, test } from 'vitest'
import { drawnSteps, fittedSteps, missionSteps } from '#shared/chaos/mission-plan.ts'
import { LAP_MS } from '#shared/chaos/repeat-plan.ts'
import { scenarios } from '#shared/missions/index.ts'
import type { MissionStep } from '#shared/sim/model/plan.ts'

const seeds = Array.from({ length: 200 }, (_, n) => n + 1)
const timesOf = (steps: readonly MissionStep[]): number[] => steps.map(({ atMs }) => atMs)
const crashAt = (atMs: number): MissionStep => ({
  do: 'fault',
  atMs,
  type: 'crash',
  params: { nodes: ['any'] },
  durationMs: 5_000,
})

describe.each(Object.entries(scenarios))('the plan of %s', (_, mission) => {
  const planOf = (seed: number, durationMs = LAP_MS) => missionSteps(mission, seed, durationMs)

  test('has other times with another seed, and the same with the same', () => {
    const plans = seeds.map(seed => planOf(seed))
    expect(new Set(plans.map(plan => timesOf(plan).join())).size).toBeGreaterThan(0.9 * seeds.length)
    expect(seeds.map(seed => planOf(seed))).toEqual(plans)
  })

  test('begins a step at any whole second that `lateMs` allows and at no other, and changes nothing else', () => {
    const plans = seeds.map(seed => planOf(seed))
    for (const [place, { lateMs = 0, ...step }] of mission.chaos.entries()) {
      const allowed = Array.from({ length: lateMs / 1_000 + 1 }, (_, second) => step.atMs + 1_000 * second)
      expect(new Set(plans.map(plan => plan[place]?.atMs))).toEqual(new Set(allowed))
      expect({ ...plans[0]?.[place], atMs: step.atMs }).toEqual(step)
    }
  })

  test('draws anew in each lap', () => {
    const repeats = seeds.filter(seed => {
      const times = timesOf(planOf(seed, 2 * LAP_MS)).map(atMs => atMs % LAP_MS)
      expect(times).toHaveLength(2 * mission.chaos.length)
      return times.slice(0, mission.chaos.length).join() === times.slice(mission.chaos.length).join()
    })
    expect(repeats.length).toBeLessThan(3)
  })

  test('is, in a shorter round, the beginning of a longer one, with no fault in the last ten seconds', () => {
    for (const seed of seeds.slice(0, 20))
      for (let durationMs = 30_000; durationMs < 3 * LAP_MS; durationMs += 30_000) {
        const plan = planOf(seed, durationMs)
        expect(plan).toEqual(planOf(seed, 3 * LAP_MS).slice(0, plan.length))
        expect(Math.max(...timesOf(plan))).toBeLessThanOrEqual(durationMs - 10_000)
      }
  })
})

test('a step fits a round that goes on for 20 s after it; what holds from the start fits any', () => {
  const chaos = [0, 40_000, 40_001].map(crashAt)
  expect(timesOf(fittedSteps({ chaos }, 60_000))).toEqual([0, 40_000])
  expect(timesOf(fittedSteps({ chaos }, 5_000))).toEqual([0])
})

test('steps without `lateMs`, as in a plan from a file, keep their times', () => {
  const steps = [crashAt(1_234), crashAt(50_000)]
  for (const seed of seeds) expect(drawnSteps(steps, seed)).toEqual(steps)
})
