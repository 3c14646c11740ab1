import { expect, test } from 'vitest'
import { PLAN_FORMAT } from '#shared/chaos/plan.ts'
import type { FaultPlan } from '#shared/chaos/plan.ts'
import { validatePlan } from '#shared/chaos/validate-plan.ts'
import { missions } from '#shared/missions/index.ts'
import type { PlanCondition, PlanStep } from '#shared/sim/model/plan.ts'
import type { Mission } from '#shared/sim/model/mission.ts'

test('rejects a plan with a condition that can never hold in its round', () => {
  const errorFor = (when: PlanCondition, id: string, position: string | null = null) => {
    const steps: PlanStep[] = [{ do: 'halt', atMs: 0, when }]
    const plan: FaultPlan = { format: PLAN_FORMAT, title: 'Waits', missionId: null, seed: 1, steps }
    return validatePlan(missions, plan, { mission: missions[id] as Mission, position })
  }
  const repaired = { kind: 'reached', milestone: 'logs-repaired' } as const
  expect(errorFor({ kind: 'holder-at-work' }, 'lease')).toBeNull()
  expect(errorFor({ kind: 'holder-at-work' }, 'paxos')).toMatchObject({
    code: 'must-be',
    expected: { code: 'no-lock' },
  })
  expect(errorFor(repaired, 'replicated-log', 'figure-7')).toBeNull()
  for (const other of [null, 'figure-8'])
    expect(errorFor(repaired, 'replicated-log', other)).toMatchObject({
      code: 'must-be',
      expected: { code: 'own-milestone', position: 'figure-7' },
    })
})
