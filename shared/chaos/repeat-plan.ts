import { isSame } from '../sim/engine/disk.ts'
import type { Scenario } from '../sim/model/scenario.ts'
import type { MissionStep, PlanStep } from '../sim/model/plan.ts'
import type { Seed, SimMs } from '../sim/model/types.ts'
import { monkeySteps } from './random-plan.ts'
import { idOf } from './plan-runner.ts'

/**
 * Missions' plans and monkeys' are made for a round of five simulated minutes. In a longer one they begin again each
 * time these are over, in ms.
 */
export const LAP_MS = 300_000

/** Steps of a later lap have names of their own, by which words that leave a choice draw anew. */
function inLap(step: MissionStep, place: number, lap: number): MissionStep {
  const atMs = step.atMs + lap * LAP_MS
  const nameOf = (id: string): string => `${id}-${lap + 1}`
  if (lap === 0 || step.do === 'halt') return { ...step, atMs }
  return {
    ...step,
    atMs,
    id: nameOf(idOf(step, place)),
    ...(step.when?.kind === 'after' ? { when: { ...step.when, fault: nameOf(step.when.fault) } } : {}),
  }
}

/**
 * What `stepsOf` plans for each lap, from 0 on, for as long as a round lasts. A round of one lap has the plan as it is
 * written.
 */
export function lapsOf(durationMs: SimMs, stepsOf: (lap: number) => readonly MissionStep[]): MissionStep[] {
  return Array.from({ length: Math.max(1, Math.ceil(durationMs / LAP_MS)) }, (_, lap) =>
    stepsOf(lap).map((step, place) => inLap(step, place, lap)),
  ).flat()
}

/** What a monkey does in one lap. */
export const monkeyLap = (mission: Scenario, seed: Seed, nodes: number): PlanStep[] =>
  monkeySteps(mission, seed, nodes, LAP_MS)

/**
 * The steps of a plan that somebody chose, for as long as a round lasts. One that is just what a monkey makes of its
 * seed goes on as that monkey would, with other faults; what a person wrote happens once, as it is written.
 */
export function chosenSteps(
  { seed, steps }: { readonly seed: Seed | null; readonly steps: readonly PlanStep[] },
  mission: Scenario,
  nodes: number,
  durationMs: SimMs,
): readonly PlanStep[] {
  if (seed === null || !isSame(steps, monkeyLap(mission, seed, nodes))) return steps
  return lapsOf(durationMs, lap => monkeyLap(mission, seed + lap, nodes))
}
