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
import type { Fact } from '#shared/sim/model/facts.ts'
import type { Seed } from '#shared/sim/model/types.ts'
import { SEEDS_TRIED } from '#shared/wire/bots.ts'
import { initialPlanOf } from '../class/commands/plan-commands.ts'
import { recordingHeadersOf } from '../round/recordings.ts'
import { createBotRecord, missionOf } from './bot-run.ts'

export const FIRST_SEED = 1
/** The simulated time between two yields. */
const STEP_MS = 1_000

/** Plays the run to which the user adds no fault, without a clock. Yields the new facts of each step. */
export function* playAhead(setup: BotSetup, seed: Seed): Generator<Fact[], void> {
  const mission = missionOf(setup)
  const started = startRound(missions, createBotRecord(setup, ''), [{ recordingId: '', seed }], true, new Set())
  assert(started.ok && started.record.playing !== null, 'a class in the briefing can start its round')
  const { playing } = started.record
  const header = recordingHeadersOf(playing)[0] ?? fail('the round has no cluster')
  const initialPlan = initialPlanOf(playing)
  const plan = new RunningPlan(jitterSteps(initialPlan.steps, seed), initialPlan)
  const leaders = watchLeaders(mission)
  const facts: Fact[] = []
  function sink(fact: Fact): void {
    leaders.onFact(fact)
    facts.push(fact)
  }
  const sim = startRecordedSimulation({ mission, faults, skipDigest: true, sink }, header)
  for (let toMs = STEP_MS; toMs <= playing.durationMs; toMs += STEP_MS) {
    runPlanUntil(sim, leaders, plan, toMs, input => {
      sim.submit(input)
      plan.markApplied(input)
    })
    sim.runUntil(toMs)
    yield facts.splice(0)
  }
}

/** Returns the first seed with which the set-up's planned faults violate one of `invariants`, or null. Yields often. */
export function* findViolatingSeed(setup: BotSetup, invariants: readonly string[]): Generator<void, Seed | null> {
  for (let seed = FIRST_SEED; seed < FIRST_SEED + SEEDS_TRIED; seed++) {
    for (const facts of playAhead(setup, seed)) {
      if (facts.some(fact => fact.kind === 'violated' && invariants.includes(fact.invariant))) return seed
      yield
    }
  }
  return null
}
