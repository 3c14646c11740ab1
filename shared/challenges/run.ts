// Runs a challenge. The same setting always gives the same run, in a browser and on the server.

import { texts } from '#text/challenges/kit'
import { meetsObjective } from '../analysis/mission-metrics.ts'
import { isUnsafe } from '../analysis/root-cause.ts'
import { watchLeaders } from '../chaos/leaders.ts'
import { missionSteps } from '../chaos/mission-plan.ts'
import { RunningPlan } from '../chaos/plan-runner.ts'
import { runPlanUntil } from '../chaos/run-plan.ts'
import type { Recording } from '../recording/format.ts'
import { startRecording } from '../recording/play-headless.ts'
import { setUpSoloRound, soloOptionsOfStage } from '../recording/solo-round.ts'
import { assert, fail } from '../sim/model/assert.ts'
import type { ChallengeAttempt, ChallengeSetting } from '../sim/model/challenge.ts'
import type { Complaint } from '../sim/model/clients.ts'
import type { Fact } from '../sim/model/facts.ts'
import type { Input } from '../sim/model/inputs.ts'
import type { Challenge, EvidenceRow, GoalMetric, Measurement } from './challenge.ts'

/** Simulated time between yields. */
const STEP_MS = 1_000

/** Everything that a page shows of one run. Only `attempt` may be stored or sent. */
export interface ChallengeRun {
  attempt: ChallengeAttempt
  evidence: readonly EvidenceRow[]
  /** What was counted against the setting: its violations, or else each objective that it missed. Empty for a win. */
  sentences: readonly string[]
  /** The first complaint of a client that proves a violation, if any. */
  complaint: Complaint | null
  recording: Recording
}

/** Returns whether a metric's value meets its objective. A missing value does not. */
export const isMet = (metric: GoalMetric, value: number | null): boolean => meetsObjective(metric, value) === true

/** Plays the run, and yields after each simulated second. */
function* playInSteps(challenge: Challenge, setting: ChallengeSetting) {
  const { mission, seed, durationMs, text } = challenge
  const { seat, ...options } = soloOptionsOfStage(mission, 'challenge')
  const { settings } = setUpSoloRound(mission, { ...options, seed }, seat)
  const facts: Fact[] = []
  const leaders = watchLeaders(mission)
  const recorder = startRecording(mission, seed, { ...settings, durationMs }, fact => {
    leaders.onFact(fact)
    facts.push(fact)
  })
  const { sim } = recorder
  const plan = new RunningPlan(missionSteps(mission, seed, durationMs, { stage: 'challenge' }), { seed: null })
  const submit = (input: Input): void => {
    recorder.submit(input)
    plan.markApplied(input)
  }
  for (const action of challenge.actions(setting)) submit({ kind: 'act', atMs: 0, seat, action })
  for (let atMs = STEP_MS; atMs <= durationMs; atMs += STEP_MS) {
    runPlanUntil(sim, leaders, plan, atMs, submit)
    sim.runUntil(atMs - 1)
    yield
  }
  submit({ kind: 'end', atMs: durationMs })
  const isRefusal = ({ kind, atMs }: Fact): boolean => kind === 'fault-refused' || (kind === 'refused' && atMs === 0)
  assert(!facts.some(isRefusal), `${mission.id} refused the setting or a fault of its challenge`)
  return { facts, recording: recorder.close(text.title), node: sim.ids[seat] ?? fail(`there is no seat ${seat}`) }
}

function sentencesOf({ goal }: Challenge, { metrics, unsafeSentence }: Measurement, violations: number): string[] {
  if (violations > 0) return [unsafeSentence ?? texts.violations({ count: violations })]
  return ([0, 1] as const).flatMap(axis => (isMet(goal[axis], metrics[axis].value) ? [] : metrics[axis].sentence))
}

/**
 * Runs a setting that `parseSetting` accepts, one simulated second per `next()`. The whole run takes from a few
 * hundredths of a second to over a second, so a server must not do it on its event loop.
 */
export function* runChallengeInSteps(
  challenge: Challenge,
  setting: ChallengeSetting,
): Generator<void, ChallengeRun, void> {
  const { facts, recording, node } = yield* playInSteps(challenge, setting)
  const measurement = challenge.measure(facts, { setting, node, endMs: challenge.durationMs })
  const violations = facts.filter(fact => fact.kind === 'violated' && isUnsafe(fact)).length
  const sentences = sentencesOf(challenge, measurement, violations)
  const [x, y] = measurement.metrics
  const proof = facts.find(fact => fact.kind === 'complained' && fact.invariant !== null)
  return {
    attempt: { setting, values: [x.value, y.value], violations, isWon: sentences.length === 0 },
    evidence: measurement.evidence,
    sentences,
    complaint: violations > 0 && proof?.kind === 'complained' ? proof.complaint : null,
    recording,
  }
}
