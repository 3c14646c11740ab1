// Computes par, the reference score: what correct bots score from the start of the round under the same faults at the
// same times. A fault that hit the leader is redirected to the bots' leader. The round is simulated many times, and
// these runs differ only in the random choices for messages and clients.

import { missionOf, parseReplayable, replayIncrementally } from '../recording/replay.ts'
import { runToCompletion } from '../recording/run-to-completion.ts'
import { watchScoreTimeline } from '../analysis/earned.ts'
import type { Earned } from '../analysis/earned.ts'
import { futureSeed } from '../fork/futures.ts'
import { prepareOrigin, forkOriginOf, runFork } from '../fork/run.ts'
import type { ForkOrigin } from '../fork/run.ts'
import { nearestRank } from './watch.ts'
import { leadersAtFaults, swapNodes } from '../fork/retarget.ts'
import { leaderOrLockHolder, watchLeaders } from '../chaos/leaders.ts'
import { clusterInfoOf, createWorld } from '../sim/create-world.ts'
import type { Recording } from '../recording/format.ts'
import type { Mission } from '../sim/model/mission.ts'

/** Number of runs for one reference score. */
export const PAR_RUN_COUNT = 100
/** The percentage of runs that score between `low` and `high`. Differences within that range are due to chance. */
const MIDDLE_PERCENT = 80

export interface ScoreRange {
  /** The median. */
  total: number
  low: number
  high: number
}
export interface Par extends ScoreRange {
  rounds: number
  /** The score range of each seat. */
  seats: readonly ScoreRange[]
  /** The median at each sample of `watchScoreTimeline`. */
  timeline: readonly number[]
}

type ParRound = Earned & { timeline?: readonly number[] }

/**
 * Returns the bots' starting state. Correct play includes fixing unsafe parameters, such as R = W = 1, and tuning those
 * that the mission leaves to be improved.
 */
function startOfPar(origin: ForkOrigin): ForkOrigin {
  const { mission, header } = origin
  const {
    setup: { parTimings },
  } = mission
  if (parTimings !== undefined) {
    const tuned: Mission = {
      ...mission,
      setup: { ...mission.setup, timings: level => ({ ...mission.setup.timings(level), ...parTimings(level) }) },
    }
    return { ...origin, preparedWorld: createWorld(tuned, header.seed, header.settings) }
  }
  return mission.setup.isSafeWith?.(clusterInfoOf(mission, header)) === false
    ? { ...origin, preparedWorld: createWorld(mission, header.seed, { ...header.settings, chosen: {} }) }
    : prepareOrigin(origin, 0)
}

/**
 * Returns a function that plays run `n`, counting from 1, and returns its score. `origin` is the start of the round.
 */
export function createParRunner(origin: ForkOrigin): (n: number) => ParRound {
  const { nodes, seed, settings } = origin.header
  // Nodes of a start position have different initial states, so faults are not redirected.
  const leadersByFault = leadersAtFaults(origin.mission, settings.position === undefined ? (origin.facts ?? []) : [])
  const forkOrigin = { ...startOfPar(origin), facts: null }
  const plan = { atMs: 0, changes: nodes.map((_, seat) => ({ kind: 'play' as const, seat, misconception: null })) }
  return n => {
    const earned = watchScoreTimeline(origin.mission, origin.header, origin.endMs)
    const leaders = watchLeaders(origin.mission)
    runFork(forkOrigin, plan, {
      forkSeed: futureSeed(seed, n),
      skipDigest: true,
      sink: fact => {
        earned.onFact(fact)
        leaders.onFact(fact)
      },
      retarget: fault => swapNodes(fault, leadersByFault.get(fault.id), leaderOrLockHolder(leaders)),
    })
    return earned.result()
  }
}

/** Plays all runs, one per `next()`. */
export function* computeParInSteps(origin: ForkOrigin): Generator<void, Par | null, void> {
  const round = createParRunner(origin)
  const earned: ParRound[] = []
  for (let n = 1; n <= PAR_RUN_COUNT; n++) {
    earned.push(round(n))
    yield
  }
  return aggregateParRuns(earned)
}

/** Replays a recording made by this version, and then plays all runs. */
export function* computeRecordingParInSteps(
  mission: Mission,
  recording: Recording,
): Generator<unknown, Par | null, void> {
  return yield* computeParInSteps(forkOriginOf(mission, yield* replayIncrementally(recording), 0))
}

/** Returns the median and the middle range of the results. */
function rangeOf(results: readonly number[]): ScoreRange {
  const sorted = results.toSorted((a, b) => a - b)
  const percentile = (percent: number): number => nearestRank(sorted, percent) ?? 0
  return {
    total: percentile(50),
    low: percentile((100 - MIDDLE_PERCENT) / 2),
    high: percentile((100 + MIDDLE_PERCENT) / 2),
  }
}

/** Aggregates the runs. Returns null if there are none. */
export function aggregateParRuns(rounds: readonly ParRound[]): Par | null {
  const seats = rounds[0]?.seats
  return seats === undefined
    ? null
    : {
        ...rangeOf(rounds.map(({ total }) => total)),
        rounds: rounds.length,
        timeline: (rounds[0]?.timeline ?? []).map(
          (_, step) => rangeOf(rounds.map(round => round.timeline?.[step] ?? 0)).total,
        ),
        seats: seats.map((_, seat) => rangeOf(rounds.map(round => round.seats[seat] ?? 0))),
      }
}

/**
 * Computes the reference score for a recording's text synchronously. Returns null if it is damaged or from another
 * version.
 */
export function parOfRecordingText(text: string): Par | null {
  const recording = parseReplayable(text)
  return recording === null ? null : runToCompletion(computeRecordingParInSteps(missionOf(recording.header), recording))
}
