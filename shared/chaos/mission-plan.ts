// Adapts a mission's default fault plan to one round: fits it to the round's length and randomizes its times.

import { drawBetween } from '../sim/engine/random.ts'
import type { MissionStep, PlanStep } from '../sim/model/plan.ts'
import type { Mission } from '../sim/model/scenario.ts'
import type { Seed, SimMs } from '../sim/model/types.ts'
import { lapsOf } from './repeat-plan.ts'
import { findPosition } from '../sim/model/shown/position.ts'

/** Approximate time that players need to notice a fault and react, in simulated ms. */
const NOTICED_MS = 20_000

/** Returns whether the round leaves enough time to react to a step at `atMs`. A step at time 0 always fits. */
export const fitsRound = (atMs: SimMs, durationMs: SimMs): boolean => atMs === 0 || atMs + NOTICED_MS <= durationMs

type Planning = Pick<Mission, 'chaos' | 'positions'>

/**
 * Returns the steps for a round of this length, each at its earliest time. A start position's own plan is returned
 * unchanged and does not repeat.
 */
export const fittedSteps = (mission: Planning, durationMs: SimMs, position?: string): readonly MissionStep[] =>
  findPosition(mission, position)?.chaos ??
  lapsOf(durationMs, () => mission.chaos).filter(({ atMs }) => fitsRound(atMs, durationMs))

/**
 * Delays each step by a random whole number of seconds, up to its `jitterMs`, so that a class cannot predict a round
 * from an earlier replay.
 */
export const drawnSteps = (steps: readonly MissionStep[], seed: Seed): PlanStep[] =>
  steps.map(({ jitterMs: lateMs = 0, ...step }, place) => ({
    ...step,
    atMs: step.atMs + 1_000 * drawBetween(seed, 'late step', place, 0, 0, Math.floor(lateMs / 1_000)),
  }))

/** Returns the mission's fault plan for the round with this seed and length. */
export const missionSteps = (mission: Planning, seed: Seed, durationMs: SimMs, position?: string): PlanStep[] =>
  drawnSteps(fittedSteps(mission, durationMs, position), seed)
