import { describe, expect, test } from 'vitest'
import { describeFaultRefusal } from '#shared/describe/faults.ts'
import { faultRegistry } from '#shared/faults/index.ts'
import { generateRandomPlan } from '#shared/chaos/random-plan.ts'
import { missions } from '#shared/missions/index.ts'
import { nodeIds } from '#shared/sim/create-world.ts'
import type { FaultParams } from '#shared/sim/model/fault.ts'
import { checkFaultAllowed, validateFaultDuration, validateFaultParams } from '#shared/sim/validate-fault.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import type { RandomFaultLimits } from '#shared/sim/model/mission-model.ts'
import type { PlanStep } from '#shared/sim/model/plan.ts'
import type { NodeId } from '#shared/sim/model/types.ts'
import { describeEachMission } from '../../helpers/missions.ts'
import { sampleSize, seedsUpTo } from '../../helpers/sample-sizes.ts'

const FROM_MS = 5_000
const UNTIL_MS = 180_000
const SEEDS = sampleSize({ test: 60, soak: 300 })

/** Returns a description of everything in the plan that exceeds the limits. */
function limitViolations(
  plan: readonly PlanStep[],
  limits: RandomFaultLimits,
  mission: Mission,
  ids: readonly NodeId[],
): string[] {
  const last = plan.at(-1)
  const problems = last?.do === 'halt' && last.atMs === UNTIL_MS ? [] : ['it does not end with a halt']
  for (const step of plan.slice(0, -1)) {
    if (step.do === 'halt') {
      problems.push('a halt in the middle')
      continue
    }
    const { type, params, durationMs, atMs } = step
    const fault = faultRegistry[type]
    const limit = limits[type]
    if (fault === undefined || limit === undefined) {
      problems.push(`${type} is not allowed`)
      continue
    }
    const refusal =
      validateFaultParams(fault, params, ids) ??
      validateFaultDuration(fault, durationMs) ??
      checkFaultAllowed(fault, params as FaultParams, mission)
    if (refusal !== null) problems.push(describeFaultRefusal(refusal))
    if (durationMs === null || atMs < FROM_MS || atMs + durationMs > UNTIL_MS) {
      problems.push(`${type} is not over in time`)
      continue
    }
    const [min, max] = limit.durationMs ?? [0, Infinity]
    if (durationMs < min || durationMs > max) problems.push(`${type} lasts ${durationMs} ms`)
    for (const [name, range] of Object.entries(limit.params ?? {})) {
      const value = params[name]
      const fits =
        typeof value === 'number'
          ? value >= (range[0] as number) && value <= (range[1] as number)
          : [value].flat().every(item => (range as readonly unknown[]).includes(item))
      if (!fits) problems.push(`${type}.${name} is ${String(value)}`)
    }
  }
  return problems
}

describe('generateRandomPlan', () => {
  test('draws a set of nodes only from those that the limits allow', () => {
    const plan = generateRandomPlan(1, { crash: { params: { nodes: ['A', 'C'] } } }, nodeIds(5), FROM_MS, 1_000_000)
    const targets = plan.flatMap(step => (step.do === 'fault' ? [JSON.stringify(step.params['nodes'])] : []))
    expect(new Set(targets)).toEqual(new Set(['["A"]', '["C"]', '["A","C"]']))
  })

  describeEachMission(mission => {
    const { min, max } = mission.setup.nodes
    test.each(seedsUpTo(max).slice(min - 1))(
      'with %i nodes: stays within the limits, ends with a halt and uses every allowed fault',
      nodes => {
        const ids = nodeIds(nodes)
        const usedTypes = new Set<string>()
        for (let seed = 1; seed <= SEEDS; seed++) {
          const plan = generateRandomPlan(seed, mission.faults.randomLimits, ids, FROM_MS, UNTIL_MS)
          expect(limitViolations(plan, mission.faults.randomLimits, mission, ids), `seed ${seed}`).toEqual([])
          for (const step of plan) if (step.do === 'fault') usedTypes.add(step.type)
        }
        // A ring of majorities needs at least four nodes.
        const possible = Object.keys(mission.faults.randomLimits).filter(type => type !== 'ring' || nodes > 3)
        expect([...usedTypes].toSorted()).toEqual(possible.toSorted())
      },
    )
  })

  test('the limit check used by these tests detects steps that exceed the limits', () => {
    const mission = missions['election'] as Mission
    const good = generateRandomPlan(4, mission.faults.randomLimits, nodeIds(5), FROM_MS, UNTIL_MS)
    const fault = (type: string, params: FaultParams, durationMs: number | null, atMs = 10_000): PlanStep => ({
      do: 'fault',
      atMs,
      type,
      params: { ...params },
      durationMs,
    })
    const bad: [PlanStep, RegExp][] = [
      [fault('clock-bump', { nodes: ['A'], byMs: 4_000 }, 5_000), /not allowed/],
      [fault('pause', { nodes: ['Q'] }, 5_000), /must list/],
      [fault('crash', { nodes: ['A'] }, 31_000), /lasts from 1/],
      [fault('loss', { from: ['A'], to: ['B'], share: 90 }, 5_000), /share is 90/],
      [fault('loss', { from: ['A'], to: ['B'], share: 20 }, 1_000), /lasts 1000/],
      [fault('pause', { nodes: ['A'] }, 5_000, UNTIL_MS - 1_000), /over in time/],
      [{ do: 'halt', atMs: 9_000 }, /in the middle/],
    ]
    for (const [step, pattern] of bad)
      expect(limitViolations([step, ...good], mission.faults.randomLimits, mission, nodeIds(5)).join()).toMatch(pattern)
    expect(limitViolations(good.slice(0, -1), mission.faults.randomLimits, mission, nodeIds(5)).join()).toMatch(
      /does not end/,
    )
  })

  test('gives the same plan for the same seed, and different plans for different seeds', () => {
    const mission = missions['election'] as Mission
    const text = (seed: number): string =>
      JSON.stringify(generateRandomPlan(seed, mission.faults.randomLimits, nodeIds(5), FROM_MS, UNTIL_MS))
    const seeds = Array.from({ length: 100 }, (_, n) => n)
    expect(seeds.map(text)).toEqual(seeds.map(text))
    expect(new Set(seeds.map(text)).size).toBe(100)
  })

  test('throws for an unknown fault type, and returns only a halt if no fault is allowed', () => {
    expect(() => generateRandomPlan(1, { earthquake: {} }, nodeIds(5), FROM_MS, UNTIL_MS)).toThrow(/earthquake/)
    expect(generateRandomPlan(1, {}, nodeIds(5), FROM_MS, UNTIL_MS)).toEqual([{ do: 'halt', atMs: UNTIL_MS }])
  })
})
