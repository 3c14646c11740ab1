import { expect, test } from 'vitest'
import { PLAN_FORMAT } from '#shared/chaos/plan.ts'
import type { FaultPlan } from '#shared/chaos/plan.ts'
import { validatePlan } from '#shared/chaos/validate-plan.ts'
import { formatPlanError } from '#shared/describe/plan-errors.ts'
import { missions } from '#shared/missions/index.ts'
import type { PlanCondition, PlanStep } from '#shared/sim/model/plan.ts'
import type { Mission } from '#shared/sim/model/mission.ts'

test('rejects a plan with a condition that can never hold in its round', () => {
  const errorFor = (when: PlanCondition, id: string, position: string | null = null): string | null => {
    const steps: PlanStep[] = [{ do: 'halt', atMs: 0, when }]
    const plan: FaultPlan = { format: PLAN_FORMAT, title: 'Waits', missionId: null, seed: 1, steps }
    const error = validatePlan(missions, plan, { mission: missions[id] as Mission, position })
    return error && formatPlanError(error)
  }
  const repaired = { kind: 'reached', milestone: 'logs-repaired' } as const
  expect(errorFor({ kind: 'holder-at-work' }, 'lease')).toBeNull()
  expect(errorFor({ kind: 'holder-at-work' }, 'paxos')).toContain('it has no lock')
  expect(errorFor(repaired, 'replicated-log', 'figure-7')).toBeNull()
  for (const other of [null, 'figure-8'])
    expect(errorFor(repaired, 'replicated-log', other)).toContain('needs the start position figure-7')
})
