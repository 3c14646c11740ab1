// Computes the result of a round: up to three stars, with availability, safety and root causes beside them. Each star
// requires the one before. Speed earns nothing, and no amount of throughput makes up for a violation. Every screen,
// report and grade takes its result from here. See docs/decisions/24-three-stars.md.

import { recordingEndMs } from '../recording/format.ts'
import type { Recording } from '../recording/format.ts'
import type { Fact } from '../sim/model/facts.ts'
import type { Mission } from '../sim/model/mission.ts'
import { NODE_IDS } from '../sim/model/types.ts'
import type { NodeId, RoundStart, SimMs } from '../sim/model/types.ts'
import type { Simulation } from '../sim/simulation.ts'
import { watchChallenge } from './challenge.ts'
import { countMoves, isLate, isWrongMove, watchDecisionQuality } from './decisions/decision-quality.ts'
import type { DecisionQualityWatcher } from './decisions/decision-quality.ts'
import type { Decision } from './decisions/evaluate-decision.ts'
import { watchCoverage } from './invariant-coverage.ts'
import { createMetricFold, meetsObjective } from './mission-metrics.ts'
import { brokenAssumptionOf } from '../sim/model/results.ts'
import type { RoundResult, RootCause } from '../sim/model/results.ts'
import { isUnsafe, RootCauseFinder } from './root-cause.ts'
import { isServed } from './served.ts'
import { watchReplayInSteps } from './watch-replay.ts'
import { isSoundWait } from './decisions/waits.ts'

/** The share of requests that a cluster must serve for the first star. Faults make many impossible to serve. */
const AVAILABILITY_MIN = 0.25

/** What a result is computed from. */
interface ResultInputs {
  availability: RoundResult['availability']
  decisions: readonly Decision[]
  causes: readonly Pick<RootCause, 'violations'>[]
  isExercised: boolean
  isObjectiveMissed: boolean
  /** Whether bots stood in for absent or idle students for at least half of the students' time. */
  isMostlyAbsent?: boolean
}

const STARS_AT_SHORTFALL = {
  'none-served': 0,
  'few-served': 0,
  'many-late': 0,
  absent: 0,
  violation: 1,
  'wrong-move': 2,
  'wasteful-move': 2,
  objective: 2,
} as const

/** Applies the rule for stars. */
export function resultOf({ protocol }: Mission, inputs: ResultInputs): RoundResult {
  const { availability, decisions, causes, isExercised } = inputs
  const moves = countMoves(decisions)
  const unsafeCounts = causes.map(({ violations }) => violations.filter(isUnsafe).length).filter(count => count > 0)
  const [brokenAssumption] = causes.flatMap(({ violations }) =>
    violations.flatMap(fact => brokenAssumptionOf(fact) ?? []),
  )
  // Bots and automated rules serve clients too, so availability alone would reward a class that does nothing.
  const unhelpful = decisions.filter(
    decision => isLate(decision) || (isWrongMove(decision) && protocol.actions[decision.choice]?.refuses === true),
  )
  // Nor does waiting serve anybody.
  const comparedCount = decisions.filter(decision => !isSoundWait(decision)).length
  const checks = [
    ['none-served', availability.served === 0],
    ['few-served', availability.served < AVAILABILITY_MIN * availability.ended],
    ['many-late', unhelpful.length > 0 && 2 * unhelpful.length >= comparedCount],
    ['absent', inputs.isMostlyAbsent === true],
    ['violation', unsafeCounts.length > 0],
    ['wrong-move', decisions.some(decision => isWrongMove(decision) && decision.mistake?.severity === 'unsafe')],
    ['wasteful-move', moves.wrong > 0],
    ['objective', inputs.isObjectiveMissed],
  ] as const
  const shortfall = checks.find(([, hasFailed]) => hasFailed)?.[0] ?? null
  return {
    stars: shortfall === null ? 3 : STARS_AT_SHORTFALL[shortfall],
    shortfall,
    availability: { ...availability },
    safety: {
      causes: unsafeCounts.length,
      violations: unsafeCounts.reduce((sum, count) => sum + count, 0),
      isExercised,
      ...(brokenAssumption !== undefined && { brokenAssumption }),
    },
    moves,
  }
}

/** Computes the inputs of a result that need only the facts, at a constant cost per fact. */
export function watchService(
  mission: Mission,
  round: RoundStart,
): { onFact(fact: Fact): void; result(): Pick<ResultInputs, 'availability' | 'isObjectiveMissed'> } {
  const objectiveId = round.settings.level === 'L3' ? (mission.scoring.objective ?? '') : ''
  const metric = mission.scoring.metrics[objectiveId]
  const objective = metric === undefined ? null : createMetricFold(mission, objectiveId, metric, round)
  const availability = { served: 0, ended: 0 }
  let nowMs: SimMs = 0
  return {
    onFact(fact) {
      nowMs = fact.atMs
      objective?.metric.fold(objective.state, fact)
      if (fact.kind === 'replied' || fact.kind === 'expired' || fact.kind === 'unreachable') availability.ended++
      if (fact.kind === 'replied' && isServed(mission, fact)) availability.served++
      if (fact.kind === 'complained' && fact.wasServed) availability.served--
    },
    result: () => ({
      availability,
      // A metric without a value has not met its objective. Otherwise restarting the measurement would earn the star.
      isObjectiveMissed:
        objective !== null &&
        (meetsObjective(objective.metric, objective.metric.value(objective.state, nowMs)) !== true ||
          objective.metric.isTooCostly?.(objective.state) === true),
    }),
  }
}

/** Compares the time for which students played their seats with the time for which bots stood in for them. */
function watchAttendance(getSim: () => Simulation): { onFact(fact: Fact): void; isMostlyAbsent(): boolean } {
  const standIns = new Set<NodeId>()
  let studentCount = 0
  let lastMs: SimMs = 0
  let playedMs = 0
  let stoodInMs = 0
  return {
    onFact(fact) {
      playedMs += studentCount * (fact.atMs - lastMs)
      stoodInMs += standIns.size * (fact.atMs - lastMs)
      lastMs = fact.atMs
      if (fact.n > 0 && fact.kind !== 'seat-changed') return
      studentCount = getSim().world.nodes.filter(({ playedBy }) => playedBy === 'student').length
      if (fact.kind !== 'seat-changed') return
      if (fact.reason === 'absent' || fact.reason === 'idle') standIns.add(fact.node)
      else standIns.delete(fact.node)
    },
    isMostlyAbsent: () => stoodInMs > 0 && stoodInMs >= playedMs,
  }
}

export interface ResultWatcher {
  /** Call from the simulation's sink with every fact, in order from fact 0. */
  onFact(fact: Fact): void
  /** Returns the result if the round were to end now. */
  result(): RoundResult
  /** Returns the root causes of all violations so far. The array is replaced only after a new violation. */
  causes(): readonly RootCause[]
  /** Returns each violation so far as a cause of its own. */
  occurrences(): readonly RootCause[]
  /** The decisions of each seat. */
  readonly quality: DecisionQualityWatcher
}

/** Computes the result of a running simulation, without modifying it. `getSim` is first called when a fact arrives. */
export function watchResult(mission: Mission, round: RoundStart, getSim: () => Simulation): ResultWatcher {
  const quality = watchDecisionQuality(mission, getSim)
  const coverage = watchCoverage(mission, round)
  const finder = new RootCauseFinder(mission, NODE_IDS.slice(0, round.settings.nodes))
  const service = watchService(mission, round)
  const attendance = watchAttendance(getSim)
  const challenge = round.settings.stage === 'challenge' ? watchChallenge(mission, round) : null
  const causes = (): readonly RootCause[] =>
    finder.causes(() => [...quality.decisions(), ...quality.botMistakes(), ...quality.delayedMistakes()])
  return {
    quality,
    causes,
    occurrences() {
      causes()
      return finder.occurrences()
    },
    onFact(fact) {
      quality.onFact(fact)
      coverage.onFact(fact)
      finder.onFact(fact)
      service.onFact(fact)
      attendance.onFact(fact)
      challenge?.onFact(fact)
    },
    result: () => ({
      ...(challenge && { challenge: challenge.outcome() }),
      ...resultOf(mission, {
        ...service.result(),
        isMostlyAbsent: attendance.isMostlyAbsent(),
        decisions: quality.decisions(),
        causes: causes(),
        isExercised: coverage.isSafetyExercised(),
      }),
    }),
  }
}

/** Replays a recording up to `endMs`, at most one simulated second per `next()`, and returns its finished watcher. */
export const computeResultInSteps = (
  recording: Recording,
  mission: Mission,
  endMs = recordingEndMs(recording),
): Generator<void, ResultWatcher, void> =>
  watchReplayInSteps(recording, mission, endMs, getSim => watchResult(mission, recording.header, getSim))
