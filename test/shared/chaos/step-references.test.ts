import { describe, expect, test } from 'vitest'
import { withoutStep } from '#shared/chaos/plan-steps.ts'
import { PLAN_FORMAT } from '#shared/chaos/plan.ts'
import type { FaultPlan } from '#shared/chaos/plan.ts'
import { validatePlan } from '#shared/chaos/validate-plan.ts'
import { describeStep } from '#shared/describe/plan-steps.ts'
import { missions } from '#shared/missions/index.ts'
import type { PlannedFault } from '#shared/sim/model/plan.ts'

const WHEN_LED = { kind: 'leader', forMs: 0 } as const
const split: PlannedFault = {
  do: 'fault',
  id: 'split',
  atMs: 20_000,
  type: 'partition',
  params: { side: ['leader'] },
  durationMs: 10_000,
  when: WHEN_LED,
}
const crash = (node: string, more: Partial<PlannedFault> = {}): PlannedFault => ({
  do: 'fault',
  atMs: 25_000,
  type: 'crash',
  params: { nodes: [node] },
  durationMs: 5_000,
  ...more,
})
const planOf = (...steps: PlannedFault[]): FaultPlan => ({
  format: PLAN_FORMAT,
  title: 'Plan',
  missionId: null,
  seed: null,
  steps,
})

describe("a step that names another's nodes", () => {
  test('is valid', () => expect(validatePlan(missions, planOf(split, crash('split.side')))).toBeNull())

  test.each(['gone.side', 'split.nodes', 'plan1.nodes', 'split.constructor'])('is refused with %s', node =>
    expect(validatePlan(missions, planOf(split, crash(node)))).toMatchObject({ path: 'steps[1].params.nodes[0]' }),
  )

  test('is refused if that step waits for it', () => {
    const waiting = { ...split, when: { kind: 'after', fault: 'plan1', ms: 0 } } as const
    expect(validatePlan(missions, planOf(waiting, crash('split.side')))).toMatchObject({ code: 'circle' })
  })
})

describe('withoutStep', () => {
  test('passes the aim of a step, and its condition, to one that named its nodes', () =>
    expect(withoutStep(planOf(split, crash('split.side')), 0).steps).toEqual([crash('leader', { when: WHEN_LED })]))

  test('gives a step that waited for it the time at which it would have started', () => {
    const plan = planOf(crash('A', { id: 'a' }), crash('B', { when: { kind: 'after', fault: 'a', ms: 2_000 } }))
    expect(withoutStep(plan, 0).steps).toEqual([crash('B', { atMs: 32_000 })])
  })

  test('follows a step that is named after its index', () =>
    expect(withoutStep(planOf(split, crash('any'), crash('plan1.nodes')), 0).steps[1]).toEqual(crash('plan0.nodes')))
})

describe('describeStep', () => {
  test('says the aim and the condition', () =>
    expect(describeStep(split, [split], missions['election']!)).toBe(
      'A partition separates the leader from the rest. It starts once there is a leader.',
    ))

  test('names the step whose nodes it hits', () =>
    expect(describeStep(crash('split.side'), [split], null)).toContain('the nodes of “Partition” at 0:20'))

  test('calls the leader A in a mission without leaders', () =>
    expect(describeStep(crash('leader'), [], missions['quorum-store']!)).toMatch(/^Crash of A:/))
})
