// The functions that run on worker threads. A job's `plan` holds the options of a run; it is not a fault plan.

import { playHeadlessRound } from '#shared/recording/play-headless.ts'
import type { HeadlessOptions } from '#shared/recording/play-headless.ts'
import type { Failure } from '../shrink/failure.ts'
import { shrink } from '../shrink/shrink.ts'
import type { ShrinkResult } from '../shrink/shrink.ts'
import { missionOf } from '#shared/missions/index.ts'
import { runAndSummarize } from './tally.ts'
import type { RunSummary } from './tally.ts'

export interface PlayJob {
  missionId: string
  plan: HeadlessOptions
  seeds: number
}

/** Runs `seeds` consecutive seeds, starting at `plan.seed`. */
export function playRounds({ missionId, plan, seeds }: PlayJob): RunSummary[] {
  const mission = missionOf({ missionId })
  return Array.from({ length: seeds }, (_, n) => runAndSummarize(mission, { ...plan, seed: plan.seed + n }))
}

export interface ShrinkLimits {
  runsMax: number
  /** A byte of shared memory. Once it is 1, the job returns its best result so far, which aborting it would lose. */
  stopFlag?: Uint8Array
}

export interface ShrinkJob extends ShrinkLimits {
  missionId: string
  plan: HeadlessOptions
  failure: Failure
}

/** Shrinks the failing round that `plan` describes to a minimal one. */
export function shrinkRound({ missionId, plan, failure, runsMax, stopFlag }: ShrinkJob): ShrinkResult | null {
  const mission = missionOf({ missionId })
  const { settings, inputs } = playHeadlessRound(mission, plan, () => {})
  return shrink(mission, { seed: plan.seed, settings, inputs }, failure, {
    runsMax,
    shouldStop: () => stopFlag !== undefined && Atomics.load(stopFlag, 0) === 1,
  })
}
