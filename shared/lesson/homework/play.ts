// Replays a homework round, which is fully determined by the exercise and the student's moves.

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
import { FACTS_MAX, isMoveTooFast } from './limits.ts'
import type { GradedResult } from './result.ts'
import { homeworkRoundOf, studentSeatOf } from './round.ts'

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

/** `move` counts from 1. `reason` is the rejection that the page would have shown, or null if the round had ended. */
export interface ImpossibleMove {
  code: 'impossible'
  move: number
  atMs: SimMs
  reason: ActionRefusal | null
}

/** The move at `atMs` is one more than `MOVES_PER_SECOND_MAX` allows. */
export interface TooFastMove {
  code: 'too-fast'
  atMs: SimMs
}

export type AttemptResult = { ok: true; outcome: AttemptOutcome } | { ok: false; refusal: ImpossibleMove | TooFastMove }

/** A homework round in progress. */
interface Attempt {
  sim: Simulation
  /** Advances the round and its fault plan, at most one second per `next()`. */
  runTo: (atMs: SimMs) => Generator<void, void, void>
  submit: (input: Input) => void
  /** Runs to the end of the round. */
  end(): Generator<void, { recording: Recording; watcher: ResultWatcher }, void>
}

/** Starts the round of an exercise. Its functions throw `AssertionFailed` if there are more than `FACTS_MAX` facts. */
export function startAttempt(mission: Mission, exercise: SoloRoundOptions): Attempt {
  const seat = studentSeatOf(mission)
  const { seed } = exercise
  const { settings, steps } = setUpSoloRound(mission, homeworkRoundOf(mission, exercise), seat)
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
  const submit = (input: Input): void => {
    entries.push({ t: 'input', input })
    sim.submit(input)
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
  return { sim, runTo, submit, end }
}

/** Runs an attempt to its end, and counts the student's decisions for the grade. */
export function* finishAttemptInSteps(mission: Mission, attempt: Attempt): Generator<void, AttemptOutcome, void> {
  const { recording, watcher } = yield* attempt.end()
  const score = watcher.studentScore(studentSeatOf(mission))
  assert(score !== null, 'a student plays the homework seat')
  const result = { ...watcher.result(), ...score, answers: watcher.storedAnswers(studentSeatOf(mission)) }
  return { recording, digest: attempt.sim.digest(), result }
}

/**
 * Replays an attempt, validating each move as the student's page does. It always runs to the end of the round, because
 * stopping early could improve a score that is a ratio. Each `next()` plays at most one move or one second. Throws
 * `AssertionFailed` if there are more than `FACTS_MAX` facts.
 */
export function* replayAttemptInSteps(
  mission: Mission,
  exercise: SoloRoundOptions,
  moves: readonly HomeworkMove[],
): Generator<void, AttemptResult, void> {
  const timesMs: SimMs[] = []
  for (const { atMs } of moves) {
    if (isMoveTooFast(timesMs, atMs)) return { ok: false, refusal: { code: 'too-fast', atMs } }
    timesMs.push(atMs)
  }
  const seat = studentSeatOf(mission)
  const attempt = startAttempt(mission, exercise)
  const { sim, runTo, submit } = attempt
  const endMs = sim.world.settings.durationMs
  for (const [index, { atMs, action }] of moves.entries()) {
    const impossible = { code: 'impossible', move: index + 1, atMs } as const
    if (atMs >= endMs) return { ok: false, refusal: { ...impossible, reason: null } }
    yield* runTo(atMs)
    const parsed = parseAction({ mission: mission, sim }, seat, action)
    if (!parsed.ok) return { ok: false, refusal: { ...impossible, reason: parsed.refusal } }
    submit({ kind: 'act', atMs, seat, action: parsed.action })
  }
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
