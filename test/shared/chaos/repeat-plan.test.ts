import { describe, expect, test } from 'vitest'
import { expandChosenPlan, repeatPerLap, randomStepsForLap } from '#shared/chaos/repeat-plan.ts'
import { missions } from '#shared/missions/index.ts'
import { LAP_MS } from '#shared/sim/model/plan.ts'
import { stepId } from '#shared/chaos/plan-runner.ts'
import type { Fact, FactOf } from '#shared/sim/model/facts.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import type { PlannedFault, PlanStep } from '#shared/sim/model/plan.ts'
import { tierOf } from '../../helpers/missions.ts'
import { testPlanOf } from '../missions/test-plans.ts'
import { playTestRound, testSteps } from '../missions/test-rounds.ts'

const isFault = (step: PlanStep): step is PlannedFault => step.do === 'fault'
const stepsInLap = (steps: readonly PlanStep[], lap: number): PlanStep[] =>
  steps.filter(({ atMs }) => Math.floor(atMs / LAP_MS) === lap)

/** Longest time that a step of a mission's plan may wait for its condition when bots play. */
const WAIT_MS_MAX = 60_000

describe.each(Object.entries(missions))('fault plan of %s', (_id, mission: Mission) => {
  test('is unchanged within one lap, and repeats in a longer round', () => {
    for (const durationMs of [60_000, 150_000, LAP_MS])
      expect(repeatPerLap(durationMs, () => testPlanOf(mission))).toEqual(testPlanOf(mission))
    const long = repeatPerLap(2.5 * LAP_MS, () => testPlanOf(mission))
    for (const lap of [0, 1, 2]) {
      expect(
        stepsInLap(long, lap).map(step => [
          step.atMs - lap * LAP_MS,
          step.do === 'fault' ? [step.type, step.params, step.durationMs] : null,
        ]),
      ).toEqual(
        testPlanOf(mission).map(step => [
          step.atMs,
          step.do === 'fault' ? [step.type, step.params, step.durationMs] : null,
        ]),
      )
    }
    expect(new Set(long.map(stepId)).size).toBe(long.length)
  })

  test('starts the same fault types in every lap at the drawn times, on varying targets', tierOf(mission), () => {
    const started: FactOf<'fault-started'>[] = []
    playTestRound(
      mission,
      { seed: 3, nodes: 5, durationMs: 8 * LAP_MS, rules: 'good', chaos: 'default', skipDigest: true },
      (fact: Fact) => {
        if (fact.kind === 'fault-started') started.push(fact)
      },
    )
    const laps = Array.from({ length: 8 }, (_, lap) => started.filter(({ atMs }) => Math.floor(atMs / LAP_MS) === lap))
    const planned = testSteps(mission, 3, 8 * LAP_MS).toSorted((a, b) => a.atMs - b.atMs)
    expect(started.map(({ type }) => type)).toEqual(planned.map(step => step.do === 'fault' && step.type))
    for (const [index, { atMs, when }] of planned.entries()) {
      // A step that waits for a leader or a lock holder may start late.
      const delayMs = started[index]!.atMs - atMs
      expect(delayMs).toBeGreaterThanOrEqual(0)
      expect(delayMs).toBeLessThanOrEqual(when === undefined ? 0 : WAIT_MS_MAX)
    }
    // The drawn delays may reorder steps that are close together.
    const typesOf = (faults: typeof started = []) => faults.map(({ type }) => type).toSorted()
    for (const faults of laps) expect(typesOf(faults)).toEqual(typesOf(laps[0]))
    expect(
      new Set(laps.map(faults => JSON.stringify(faults.map(({ nodes, links }) => [nodes, links])))).size,
    ).toBeGreaterThan(2)
  })

  test('continues a random plan with new faults, but runs a custom plan only once', () => {
    const steps = randomStepsForLap(mission, 7, 5)
    const chosen = { seed: 7, steps: JSON.parse(JSON.stringify(steps)) as PlanStep[] }
    const long = expandChosenPlan(chosen, mission, 5, 3 * LAP_MS)
    const [first = [], second = [], third = []] = [0, 1, 2].map(lap => stepsInLap(long, lap).filter(isFault))
    expect(long.slice(0, steps.length)).toEqual(steps)
    const faults = (lap: readonly PlannedFault[]): string =>
      JSON.stringify(lap.map(({ type, params }) => [type, params]))
    expect(new Set([first, second, third].map(faults)).size).toBe(3)
    for (const lap of [second, third]) expect(lap.length).toBeGreaterThan(3)
    expect(new Set(long.map(stepId)).size).toBe(long.length)
    // Without its seed, or with a step removed, the plan counts as a custom one.
    expect(expandChosenPlan({ ...chosen, steps: steps.slice(1) }, mission, 5, 3 * LAP_MS)).toEqual(steps.slice(1))
    expect(expandChosenPlan({ seed: null, steps }, mission, 5, 3 * LAP_MS)).toEqual(steps)
  })
})

test('an `after` condition in a later lap refers to the step of the same lap', () => {
  const partition: PlanStep = {
    do: 'fault',
    atMs: 1_000,
    type: 'partition',
    params: { side: ['A'] },
    durationMs: 5_000,
  }
  const next: PlanStep = { ...partition, id: 'next', when: { kind: 'after', fault: 'plan0', ms: 100 } }
  expect(repeatPerLap(2 * LAP_MS, () => [partition, next, { do: 'halt', atMs: 90_000 }]).slice(3)).toEqual([
    { ...partition, id: 'plan0-2', atMs: 301_000 },
    { ...partition, id: 'next-2', atMs: 301_000, when: { kind: 'after', fault: 'plan0-2', ms: 100 } },
    { do: 'halt', atMs: 390_000 },
  ])
})
