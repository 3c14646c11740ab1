import type { MissionModel } from '../sim/model/mission-model.ts'
import { LAP_MS } from '../sim/model/plan.ts'
import type { MissionStep, PlanStep } from '../sim/model/plan.ts'
import type { Seed, SimMs } from '../sim/model/types.ts'
import { sameJson } from '../util/json.ts'
import { randomStepsForRound } from './random-plan.ts'
import { stepId } from './plan-runner.ts'

/** Shifts a step into a lap. Faults in later laps get new ids, so their random node selectors are drawn afresh. */
function shiftToLap(step: MissionStep, index: number, lap: number): MissionStep {
  const atMs = step.atMs + lap * LAP_MS
  const lapId = (id: string): string => `${id}-${lap + 1}`
  if (lap === 0 || step.do === 'halt') return { ...step, atMs }
  return {
    ...step,
    atMs,
    id: lapId(stepId(step, index)),
    ...(step.when?.kind === 'after' ? { when: { ...step.when, fault: lapId(step.when.fault) } } : {}),
  }
}

/**
 * Concatenates the steps that `stepsOf` returns for each lap (period of `LAP_MS`) of the round, numbered from 0. The
 * first lap's steps are unchanged; those of later laps are shifted to their lap's start time.
 */
export function repeatPerLap(durationMs: SimMs, stepsOf: (lap: number) => readonly MissionStep[]): MissionStep[] {
  return Array.from({ length: Math.max(1, Math.ceil(durationMs / LAP_MS)) }, (_, lap) =>
    stepsOf(lap).map((step, index) => shiftToLap(step, index, lap)),
  ).flat()
}

/** Generates the random faults for one lap. */
export const randomStepsForLap = (mission: MissionModel, seed: Seed, nodes: number): PlanStep[] =>
  randomStepsForRound(mission, seed, nodes, LAP_MS)

type SeededSteps = { readonly seed: Seed | null; readonly steps: readonly PlanStep[] }

/** Returns whether a plan equals the random plan for its seed. */
export const isRandomPlan = ({ seed, steps }: SeededSteps, mission: MissionModel, nodes: number): boolean =>
  seed !== null && sameJson(steps, randomStepsForLap(mission, seed, nodes))

/**
 * Returns the steps of a user's chosen plan for a round of this length. A random plan continues with new random faults
 * in each lap. Any other plan runs once, as written.
 */
export function expandChosenPlan(
  plan: SeededSteps,
  mission: MissionModel,
  nodes: number,
  durationMs: SimMs,
): readonly PlanStep[] {
  const { seed, steps } = plan
  if (seed === null || !isRandomPlan(plan, mission, nodes)) return steps
  return repeatPerLap(durationMs, lap => randomStepsForLap(mission, seed + lap, nodes))
}
