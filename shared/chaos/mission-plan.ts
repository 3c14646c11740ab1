import { drawBetween } from '../sim/engine/random.ts'
import type { MissionStep, PlanStep } from '../sim/model/plan.ts'
import type { Scenario } from '../sim/model/scenario.ts'
import type { Seed, SimMs } from '../sim/model/types.ts'
import { lapsOf } from './repeat-plan.ts'
import { positionOf } from '../sim/model/shown/position.ts'

/** A mission's own plan, made ready for one round: as long as the round, and with times of its own. */

/** A fault needs about so long to be noticed and answered, in simulated ms. */
const NOTICED_MS = 20_000

/** Whether a round leaves time to play what is planned for `atMs`. What holds from its start always fits. */
export const fitsRound = (atMs: SimMs, durationMs: SimMs): boolean => atMs === 0 || atMs + NOTICED_MS <= durationMs

type Planning = Pick<Scenario, 'chaos' | 'positions'>

/** The steps that a round of this length has, each at its earliest time. Those of a start position come once. */
export const fittedSteps = (mission: Planning, durationMs: SimMs, position?: string): readonly MissionStep[] =>
  positionOf(mission, position)?.chaos ??
  lapsOf(durationMs, () => mission.chaos).filter(({ atMs }) => fitsRound(atMs, durationMs))

/** Draws how late each step is, in whole seconds: a class that saw one replay does not know the next round. */
export const drawnSteps = (steps: readonly MissionStep[], seed: Seed): PlanStep[] =>
  steps.map(({ lateMs = 0, ...step }, place) => ({
    ...step,
    atMs: step.atMs + 1_000 * drawBetween(seed, 'late step', place, 0, 0, Math.floor(lateMs / 1_000)),
  }))

/** The plan of the round with this seed and this length. */
export const missionSteps = (mission: Planning, seed: Seed, durationMs: SimMs, position?: string): PlanStep[] =>
  drawnSteps(fittedSteps(mission, durationMs, position), seed)
