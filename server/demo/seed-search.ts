// A misconception may need luck to do harm. This plays a set-up ahead of time with several seeds, to find a run in
// which it does.

import { missions } from '#platform'
import { watchLeaders } from '#shared/chaos/leaders.ts'
import { jitterSteps } from '#shared/chaos/mission-plan.ts'
import { RunningPlan } from '#shared/chaos/plan-runner.ts'
import { runPlanUntil } from '#shared/chaos/run-plan.ts'
import type { BotSetup } from '#shared/classroom/bot-setup.ts'
import { startRound } from '#shared/classroom/class-phases.ts'
import { faults } from '#shared/faults/index.ts'
import { startRecordedSimulation } from '#shared/recording/header.ts'
import { assert, fail } from '#shared/sim/model/assert.ts'
import type { Seed } from '#shared/sim/model/types.ts'
import { SEEDS_TRIED } from '#shared/wire/bots.ts'
import { initialPlanOf } from '../class/commands/plan-commands.ts'
import { recordingHeadersOf } from '../round/recordings.ts'
import { createBotRecord, missionOf } from './bot-run.ts'

export const FIRST_SEED = 1
/** The simulated time between two yields. */
const STEP_MS = 1_000

/** Returns whether the run violates one of `invariants`, if the user adds no fault. */
function* violates(setup: BotSetup, seed: Seed, invariants: readonly string[]): Generator<void, boolean> {
  const mission = missionOf(setup)
  const started = startRound(missions, createBotRecord(setup, seed, ''), [{ recordingId: '', seed }], true, new Set())
  assert(started.ok && started.record.playing !== null, 'a class in the briefing can start its round')
  const { playing } = started.record
  const header = recordingHeadersOf(playing)[0] ?? fail('the round has no cluster')
  const initialPlan = initialPlanOf(playing)
  const plan = new RunningPlan(jitterSteps(initialPlan.steps, seed), initialPlan)
  const leaders = watchLeaders(mission)
  const sim = startRecordedSimulation({ mission, faults, skipDigest: true, sink: fact => leaders.onFact(fact) }, header)
  for (let toMs = STEP_MS; toMs <= playing.durationMs; toMs += STEP_MS) {
    runPlanUntil(sim, leaders, plan, toMs, input => {
      sim.submit(input)
      plan.markApplied(input)
    })
    sim.runUntil(toMs)
    if (invariants.some(id => (sim.world.violations[id]?.length ?? 0) > 0)) return true
    yield
  }
  return false
}

/** Returns the first seed with which the set-up's planned faults violate one of `invariants`, or null. Yields often. */
export function* findViolatingSeed(setup: BotSetup, invariants: readonly string[]): Generator<void, Seed | null> {
  for (let seed = FIRST_SEED; seed < FIRST_SEED + SEEDS_TRIED; seed++)
    if (yield* violates(setup, seed, invariants)) return seed
  return null
}
