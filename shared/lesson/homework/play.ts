import { toldAt, watchQuality } from '../../analysis/decisions/decision-quality.ts'
import { watchEarned } from '../../analysis/earned.ts'
import { watchLeaders } from '../../chaos/leaders.ts'
import { RunningPlan } from '../../chaos/plan-runner.ts'
import { runPlanned } from '../../chaos/run-plan.ts'
import { faults } from '../../faults/index.ts'
import { inputsOf } from '../../recording/format.ts'
import type { Recording } from '../../recording/format.ts'
import { headerOf } from '../../recording/header.ts'
import { roundAlone } from '../../recording/round-alone.ts'
import type { AloneChoice } from '../../recording/round-alone.ts'
import { actionOf } from '../../seat/action.ts'
import type { SentAction } from '../../seat/action.ts'
import { assert } from '../../sim/model/assert.ts'
import type { Fact } from '../../sim/model/facts.ts'
import type { Input } from '../../sim/model/inputs.ts'
import type { ActionRefusal } from '../../sim/model/refusals.ts'
import type { Scenario } from '../../sim/model/scenario.ts'
import type { SimMs } from '../../sim/model/types.ts'
import { localise } from '../../sim/node/student-action.ts'
import { start } from '../../sim/simulation.ts'
import type { Simulation } from '../../sim/simulation.ts'

/** The round of an exercise is made of the exercise and of the student's own moves. All else follows from these. */

/** One key of the student, as their page sent it: letters and requests by the node's own numbers. */
export interface Move {
  atMs: SimMs
  action: SentAction
}

/** Moves of one try: eight a second, for ten minutes. */
export const MOVES_MAX = 5_000
/** Facts of one try: seven nodes that talk as much as they can for the longest round come to 300,000. */
const FACTS_MAX = 400_000
/** Simulated ms between two points at which playing may stop. */
const SLICE_MS = 1_000

/** What came of a try. `recording` has no digests. `offered`, `agreed`: as in `SeatQuality`. */
export interface Outcome {
  recording: Recording
  digest: string
  earned: number
  offered: number
  agreed: number
}

/** `move` counts from 1. `why`: what the page would have answered; null where the round was over by then. */
export interface Impossible {
  code: 'impossible'
  move: number
  atMs: SimMs
  why: ActionRefusal | null
}

export type Played = { ok: true; outcome: Outcome } | { ok: false; refusal: Impossible }

/** Where the student sits. */
export const seatIn = (mission: Scenario): number => mission.practiceSeat ?? 0

/**
 * Plays a try as the student's page did, and always to the round's end: where a share is paid, to stop early would win.
 * Each move passes the gate that a key passes there. Each `next()` plays at most one move or one second. Throws
 * `AssertionFailed` for a flood of facts.
 */
export function* playSteps(
  mission: Scenario,
  exercise: AloneChoice,
  moves: readonly Move[],
): Generator<void, Played, void> {
  const seat = seatIn(mission)
  const { seed } = exercise
  const { settings, steps } = roundAlone(mission, exercise, seat)
  const endMs = settings.durationMs
  const leaders = watchLeaders(mission)
  const earned = watchEarned(mission, { seed, settings })
  const quality = watchQuality(mission, () => sim)
  const plan = new RunningPlan(steps)
  const inputs: Input[] = []
  const sink = (fact: Fact): void => {
    assert(fact.n < FACTS_MAX, `a try has at most ${FACTS_MAX} facts`)
    for (const watch of [leaders, earned, quality]) watch.take(fact)
  }
  const sim: Simulation = start({ scenario: mission, faults, sink }, seed, settings)
  const put = (input: Input): void => {
    inputs.push(input)
    sim.submit(input)
    plan.took(input)
  }
  function* runTo(atMs: SimMs): Generator<void, void, void> {
    do {
      const toMs = Math.min(atMs, sim.world.nowMs + SLICE_MS)
      runPlanned(sim, leaders, plan, Math.min(endMs, toMs + 1), put)
      sim.runUntil(toMs)
      yield
    } while (sim.world.nowMs < atMs)
  }
  for (const [place, { atMs, action }] of moves.entries()) {
    const impossible = { code: 'impossible', move: place + 1, atMs } as const
    if (atMs >= endMs) return { ok: false, refusal: { ...impossible, why: null } }
    yield* runTo(atMs)
    const read = actionOf({ scenario: mission, sim }, seat, action)
    if (!read.ok) return { ok: false, refusal: { ...impossible, why: read.refusal } }
    put({ kind: 'act', atMs, seat, action: read.action })
  }
  yield* runTo(endMs)
  put({ kind: 'end', atMs: endMs })
  const { offered = 0, agreed = 0 } = toldAt(quality, seat) ?? {}
  const recording: Recording = {
    header: headerOf(mission, seed, settings, 'Homework', 1),
    entries: inputs.map(input => ({ t: 'input', input })),
  }
  return { ok: true, outcome: { recording, digest: sim.digest(), earned: earned.result(endMs).total, offered, agreed } }
}

/** The moves in a round that a student has played alone. Bets are left out: nothing follows from them. */
export function movesIn(mission: Scenario, recording: Recording): Move[] {
  const { seed, settings } = recording.header
  const sim = start({ scenario: mission, faults, sink: () => undefined }, seed, settings)
  const moves: Move[] = []
  for (const input of inputsOf(recording)) {
    sim.runUntil(input.atMs)
    if (input.kind === 'act') {
      const node = sim.world.nodes[input.seat]
      const found = node === undefined ? null : localise(node, input.action)
      assert(found?.ok === true, 'what a recorded move answers was there at its time')
      moves.push({ atMs: input.atMs, action: { ...found.local, kind: input.action.kind } })
    }
    sim.submit(input)
  }
  return moves
}
