import { describe, expect, test } from 'vitest'
import { fitsRound, missionSteps } from '#shared/chaos/mission-plan.ts'
import { missions } from '#shared/missions/index.ts'
import { LAP_MS } from '#shared/sim/model/plan.ts'
import type { MissionStep } from '#shared/sim/model/plan.ts'

/** Returns the cues that a plan reaches in a round of one lap. */
const cuesOf = (plan: readonly MissionStep[]): string[] =>
  plan
    .filter(step => step.do === 'fault')
    .filter(({ atMs }) => fitsRound(atMs, LAP_MS))
    .flatMap(({ atMs, durationMs, cues }) => [
      cues?.start,
      atMs + (durationMs ?? LAP_MS) < LAP_MS ? cues?.end : undefined,
    ])
    .filter(id => id !== undefined)

describe.each(Object.values(missions))('the cues of $id', mission => {
  const { guided, unguided } = mission.stages
  const plans = [...guided.plans, ...unguided.plans]
  const ids = Object.keys(mission.lesson.cues).filter(id => id !== 'opening')

  test('are exactly those that its guided and unguided plans name', () =>
    expect(new Set(plans.flatMap(cuesOf))).toEqual(new Set(ids)))

  test('leave no plan without one', () => expect(plans.filter(plan => cuesOf(plan).length === 0)).toEqual([]))

  test('include the question of the paused vote in every guided plan', () => {
    const voted = ids.find(id => mission.lesson.cues[id]?.question !== undefined)
    for (const plan of guided.plans) expect(cuesOf(plan)).toContain(voted)
  })

  for (const [id, { cues, faultPlan }] of Object.entries(mission.setup.positions ?? {}))
    test(`in the start position ${id} are the opening and those that its plan names`, () =>
      expect(Object.keys(cues)).toEqual(['opening', ...faultPlan.flatMap(step => Object.values(step.cues ?? {}))]))

  test('are not among the steps that a round runs', () =>
    expect(missionSteps(mission, 1, LAP_MS, { stage: 'guided' }).filter(step => 'cues' in step)).toEqual([]))
})
