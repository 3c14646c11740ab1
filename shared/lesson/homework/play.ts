// Replays a homework round, which is fully determined by the exercise, the attempt's seed and the student's moves. The
// replay asks the same questions as the student's page did, and takes one move for each.

import { PACING_POLL_MS, SelfPacing } from '../../analysis/decisions/self-pacing.ts'
import { watchResult } from '../../analysis/round-result.ts'
import type { ResultWatcher } from '../../analysis/round-result.ts'
import { watchLeaders } from '../../chaos/leaders.ts'
import { RunningPlan } from '../../chaos/plan-runner.ts'
import { runPlanUntil } from '../../chaos/run-plan.ts'
import { faults } from '../../faults/index.ts'
import { FACTS_PER_DIGEST, inputsOf } from '../../recording/format.ts'
import type { Recording, RecordingEntry } from '../../recording/format.ts'
import { createHeader } from '../../recording/header.ts'
import { setUpSoloRound } from '../../recording/solo-round.ts'
import type { SoloRoundOptions } from '../../recording/solo-round.ts'
import { parseAction } from '../../seat/action.ts'
import type { SentAction } from '../../seat/action.ts'
import { assert } from '../../sim/model/assert.ts'
import type { Fact } from '../../sim/model/facts.ts'
import type { Input } from '../../sim/model/inputs.ts'
import type { ActionRefusal } from '../../sim/model/refusals.ts'
import type { Mission } from '../../sim/model/mission.ts'
import type { SimMs } from '../../sim/model/types.ts'
import { toLocalAction } from '../../sim/node/student-action.ts'
import { startSimulation } from '../../sim/simulation.ts'
import type { Simulation } from '../../sim/simulation.ts'
import { FACTS_MAX } from './limits.ts'
import type { GradedResult } from './result.ts'
import { studentSeatOf } from './round.ts'

/** A student's action as their page sent it. It refers to messages and requests by the node's local numbers. */
export interface HomeworkMove {
  atMs: SimMs
  action: SentAction
}

/** Simulated time between yields. */
const SLICE_MS = 1_000

/** The outcome of one attempt at a homework round. */
export interface AttemptOutcome {
  recording: Recording
  digest: string
  result: GradedResult
}

/** `move` counts from 1. `reason` is the page's refusal of the move, or null if no card offered it. */
export interface ImpossibleMove {
  code: 'impossible'
  move: number
  atMs: SimMs
  reason: ActionRefusal | null
}

/** The moves have no answer to the question at `atMs`. */
export interface SkippedQuestion {
  code: 'skipped'
  atMs: SimMs
}

export type AttemptResult =
  | { ok: true; outcome: AttemptOutcome }
  | { ok: false; refusal: ImpossibleMove | SkippedQuestion }

/** A homework round in progress. */
interface Attempt {
  sim: Simulation
  pacing: SelfPacing
  /** Advances the round and its fault plan, at most one second per `next()`. */
  runTo: (atMs: SimMs) => Generator<void, void, void>
  submit: (input: Input) => void
  /** Runs to the end of the round. */
  end(): Generator<void, { recording: Recording; watcher: ResultWatcher }, void>
}

/** Starts a round of `homeworkRoundOf`. Its functions throw `AssertionFailed` after `FACTS_MAX` facts. */
export function startAttempt(mission: Mission, round: SoloRoundOptions): Attempt {
  const seat = studentSeatOf(mission)
  const { seed } = round
  const { settings, steps } = setUpSoloRound(mission, round, seat)
  const endMs = settings.durationMs
  const leaders = watchLeaders(mission)
  const watcher = watchResult(mission, { seed, settings }, () => sim)
  const plan = new RunningPlan(steps)
  const entries: RecordingEntry[] = []
  const sink = (fact: Fact): void => {
    assert(fact.n < FACTS_MAX, `a try has at most ${FACTS_MAX} facts`)
    leaders.onFact(fact)
    watcher.onFact(fact)
    if ((fact.n + 1) % FACTS_PER_DIGEST === 0) entries.push({ t: 'digest', fact: fact.n, digest: sim.digest() })
  }
  const sim: Simulation = startSimulation({ mission: mission, faults, sink }, seed, settings)
  const pacing = new SelfPacing(mission, sim, seat)
  const submit = (input: Input): void => {
    entries.push({ t: 'input', input })
    pacing.submit(input)
    plan.markApplied(input)
  }
  function* runTo(atMs: SimMs): Generator<void, void, void> {
    do {
      const toMs = Math.min(atMs, sim.world.nowMs + SLICE_MS)
      runPlanUntil(sim, leaders, plan, Math.min(endMs, toMs + 1), submit)
      sim.runUntil(toMs)
      yield
    } while (sim.world.nowMs < atMs)
  }
  function* end(): ReturnType<Attempt['end']> {
    yield* runTo(endMs)
    submit({ kind: 'end', atMs: endMs })
    entries.push({ t: 'closed', atMs: endMs, facts: sim.world.factCount, digest: sim.digest() })
    const recording: Recording = { header: createHeader(mission, seed, settings, 'Homework', 1), entries }
    return { recording, watcher }
  }
  return { sim, pacing, runTo, submit, end }
}

/** Returns the result of a round that `watcher` has followed to its end. */
export function gradedResultOf(mission: Mission, watcher: ResultWatcher): GradedResult {
  const seat = studentSeatOf(mission)
  const score = watcher.studentScore(seat)
  assert(score !== null, 'a student plays the homework seat')
  return { ...watcher.result(), ...score, answers: watcher.storedAnswers(seat) }
}

/** Runs an attempt to its end, and counts the student's decisions for the grade. */
export function* finishAttemptInSteps(mission: Mission, attempt: Attempt): Generator<void, AttemptOutcome, void> {
  const { recording, watcher } = yield* attempt.end()
  return { recording, digest: attempt.sim.digest(), result: gradedResultOf(mission, watcher) }
}

/**
 * Replays an attempt, validating each move as the student's page does. Each `next()` plays at most one move or one
 * second. Throws `AssertionFailed` if there are more than `FACTS_MAX` facts.
 */
export function* replayAttemptInSteps(
  mission: Mission,
  round: SoloRoundOptions,
  moves: readonly HomeworkMove[],
): Generator<void, AttemptResult, void> {
  const seat = studentSeatOf(mission)
  const attempt = startAttempt(mission, round)
  const { sim, pacing, runTo, submit } = attempt
  const endMs = sim.world.settings.durationMs
  let nextPollMs = PACING_POLL_MS
  /** Runs until `targetMs`. Returns false if a question stops the clock before then. */
  function* reaches(targetMs: SimMs): Generator<void, boolean, void> {
    for (; nextPollMs <= targetMs && nextPollMs < endMs; nextPollMs += PACING_POLL_MS) {
      if (pacing.isAsking) return false
      yield* runTo(nextPollMs)
      pacing.poll()
    }
    if (pacing.isAsking && targetMs > sim.world.nowMs) return false
    yield* runTo(targetMs)
    return true
  }
  const skipped = (): AttemptResult => ({ ok: false, refusal: { code: 'skipped', atMs: sim.world.nowMs } })
  for (const [index, { atMs, action }] of moves.entries()) {
    const impossible = (reason: ActionRefusal | null): AttemptResult => ({
      ok: false,
      refusal: { code: 'impossible', move: index + 1, atMs, reason },
    })
    if (atMs >= endMs) return impossible(null)
    if (!(yield* reaches(atMs))) return skipped()
    const parsed = parseAction({ mission, sim }, seat, action)
    if (!parsed.ok) return impossible(parsed.refusal)
    const input = { kind: 'act', atMs, seat, action: parsed.action } as const
    if (!pacing.isAnswer(input)) return impossible(null)
    submit(input)
  }
  if (!(yield* reaches(endMs))) return skipped()
  return { ok: true, outcome: yield* finishAttemptInSteps(mission, attempt) }
}

/** Extracts the moves from the recording of a solo round. */
export function extractMoves(mission: Mission, recording: Recording): HomeworkMove[] {
  const { seed, settings } = recording.header
  const sim = startSimulation({ mission: mission, faults, sink: () => undefined }, seed, settings)
  const moves: HomeworkMove[] = []
  for (const input of inputsOf(recording)) {
    sim.runUntil(input.atMs)
    if (input.kind === 'act') {
      const node = sim.world.nodes[input.seat]
      const localized = node === undefined ? null : toLocalAction(node, input.action)
      assert(localized?.ok === true, 'what a recorded move answers was there at its time')
      moves.push({ atMs: input.atMs, action: { ...localized.local, kind: input.action.kind } })
    }
    sim.submit(input)
  }
  return moves
}
