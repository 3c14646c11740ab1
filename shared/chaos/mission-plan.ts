// Selects one of a mission's fault plans for a round, fits it to the round's length and randomizes its times.

import { drawBetween } from '../sim/engine/random.ts'
import type { MissionStep, PlanStep } from '../sim/model/plan.ts'
import type { Mission } from '../sim/model/mission.ts'
import type { Seed, SimMs, Stage } from '../sim/model/types.ts'
import { repeatPerLap } from './repeat-plan.ts'
import { findStartPosition } from '../sim/model/start-position.ts'

/** Approximate time that players need to notice a fault and react, in simulated ms. */
const REACTION_MS = 20_000

/** Returns whether the round leaves enough time to react to a step at `atMs`. A step at time 0 always fits. */
export const fitsRound = (atMs: SimMs, durationMs: SimMs): boolean => atMs === 0 || atMs + REACTION_MS <= durationMs

type HasFaultPlan = Pick<Mission, 'setup' | 'stages'>

/** The settings that decide which of a mission's fault plans a round has. */
interface PlanChoice {
  position?: string | undefined
  stage?: Stage | undefined
}

/** Returns one of the stage's plans. Consecutive seeds give different plans. */
function selectPlan({ stages }: HasFaultPlan, stage: Stage, seed: Seed): readonly MissionStep[] {
  const plans = stages[stage]?.plans ?? []
  return plans[seed % plans.length] ?? []
}

/**
 * Returns the steps for a round of this length, each at its earliest time. A start position's own plan is returned
 * unchanged and does not repeat. A round without a stage has a guided plan.
 */
export const fitStepsToRound = (
  mission: HasFaultPlan,
  durationMs: SimMs,
  { position, stage = 'guided', seed = 0 }: PlanChoice & { seed?: Seed } = {},
): readonly MissionStep[] =>
  findStartPosition(mission, position)?.faultPlan ??
  repeatPerLap(durationMs, lap => selectPlan(mission, stage, seed + lap)).filter(({ atMs }) =>
    fitsRound(atMs, durationMs),
  )

/** How long before the end of a short round its partition heals, so that the class also sees the recovery. */
const RECOVERY_MS = 10_000

/**
 * Fits the plan of one lap to a round that would end before its first partition does. It removes the stretch of time
 * just before the partition, which keeps its length and begins no earlier than `REACTION_MS`. Faults that reach into
 * that stretch become shorter, and are left out if too little remains. Null if the plan needs no change.
 */
export function movePartitionForward(steps: readonly MissionStep[], durationMs: SimMs): MissionStep[] | null {
  const partition = steps.find(step => step.do === 'fault' && step.type === 'partition')
  if (partition?.do !== 'fault' || partition.durationMs === null) return null
  if (partition.atMs + partition.durationMs <= durationMs) return null
  const startMs = Math.max(REACTION_MS, durationMs - RECOVERY_MS - partition.durationMs)
  const move = (atMs: SimMs): SimMs =>
    atMs < partition.atMs ? Math.min(atMs, startMs) : atMs - partition.atMs + startMs
  return steps
    .flatMap((step): MissionStep | never[] => {
      const atMs = move(step.atMs)
      if (step.do === 'halt' || step.durationMs === null) return { ...step, atMs }
      const leftMs = move(step.atMs + step.durationMs) - atMs
      return leftMs < Math.min(step.durationMs, REACTION_MS) ? [] : { ...step, atMs, durationMs: leftMs }
    })
    .filter(({ atMs }) => fitsRound(atMs, durationMs))
}

/**
 * Delays each step by a random whole number of seconds, up to its `jitterMs`, so that a class cannot predict a round
 * from an earlier replay. The cues are left out, since the result is sent and stored.
 */
export const jitterSteps = (steps: readonly MissionStep[], seed: Seed): PlanStep[] =>
  steps.map(({ jitterMs = 0, cues: _cues, ...step }, index) => ({
    ...step,
    atMs: step.atMs + 1_000 * drawBetween(seed, 'late step', index, 0, 0, Math.floor(jitterMs / 1_000)),
  }))

/** Returns the mission's fault plan for the round with this seed and length. */
export const missionSteps = (
  mission: HasFaultPlan,
  seed: Seed,
  durationMs: SimMs,
  { position, stage }: PlanChoice = {},
): PlanStep[] => jitterSteps(fitStepsToRound(mission, durationMs, { position, stage, seed }), seed)
