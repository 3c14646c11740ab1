// A power failure can lose a timestamp and set a clock back, for which a correct node would be blamed.

import { expect, test } from 'vitest'
import { faultRefusalText } from '#client/model/faults/form.ts'
import { labelledFaults } from '#shared/describe/faults.ts'
import { faults } from '#shared/faults/index.ts'
import { playHeadlessRound, recordHeadlessRound } from '#shared/recording/play-headless.ts'
import { parsePlan } from '#shared/chaos/validate-plan.ts'
import { PLAN_FORMAT } from '#shared/chaos/plan.ts'
import type { FaultPlan } from '#shared/chaos/plan.ts'
import { missions } from '#shared/missions/index.ts'
import { checkFaultAllowed, validateFaultStart } from '#shared/sim/validate-fault.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import type { PlanStep } from '#shared/sim/model/plan.ts'
import { texts } from '#text/refusals'
import { tierOf } from '../../../helpers/missions.ts'
import { replay } from '../../../helpers/recordings.ts'

const mission = missions['logical-clocks'] as Mission
const all = { nodes: ['A', 'B', 'C', 'D', 'E'] }
const steps = Array.from({ length: 40 }, (_, n): PlanStep => ({
  do: 'fault',
  atMs: 5_000 + n * 6_000,
  type: 'power-cut',
  params: { nodes: ['any'] },
  durationMs: 2_000,
}))
const plan: FaultPlan = { format: PLAN_FORMAT, title: 'Power cuts', missionId: null, seed: null, steps }
const refusal = { code: 'lost-writes' }
const refusalText = texts.reasons['lost-writes']

test('refuses power failures, because they make correct bots violate clock-condition', tierOf(mission), () => {
  const violated = new Set<string>()
  for (let seed = 1; seed <= 2; seed++)
    playHeadlessRound(mission, { seed, nodes: 5, durationMs: 300_000, rules: 'good', chaos: plan }, fact => {
      if (fact.kind === 'violated') violated.add(fact.invariant)
    })
  expect(violated).toContain('clock-condition')
  expect(validateFaultStart(faults['power-cut'], all, 2_000, all.nodes, mission)).toEqual(refusal)
  expect(faultRefusalText(labelledFaults['power-cut']!, all, all.nodes, mission)).toBe(refusalText)
  expect(parsePlan(missions, plan, { mission })).toEqual({
    ok: false,
    error: { code: 'refused', path: 'steps[0].type', refusal },
  })
  for (const type of ['crash', 'restart'] as const)
    expect(validateFaultStart(faults[type], all, 2_000, all.nodes, mission)).toBeNull()
  expect(
    Object.keys(missions).filter(id => checkFaultAllowed(faults['power-cut'], all, missions[id] as Mission) !== null),
  ).toEqual(['logical-clocks', 'byzantine'])
})

test('replays a recorded power failure, and parses a plan with one if it names no mission', () => {
  const kinds = new Set<string>()
  const recording = recordHeadlessRound(mission, { seed: 1, nodes: 5, durationMs: 60_000, rules: 'good', chaos: plan })
  for (const fact of replay(recording).facts)
    kinds.add(fact.kind === 'crashed' && fact.lostWrite ? 'power lost' : fact.kind)
  expect(kinds).toContain('power lost')
  expect(kinds).not.toContain('fault-refused')
  expect(parsePlan(missions, plan).ok).toBe(true)
})
