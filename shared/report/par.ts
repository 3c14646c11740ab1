import { missionOf, playableIn, replaySteps } from '../recording/replay.ts'
import { runThrough } from '../recording/run-steps.ts'
import { watchCourse } from '../analysis/earned.ts'
import type { Earned } from '../analysis/earned.ts'
import { luckOf } from '../fork/futures.ts'
import { broughtTo, originOf, runFork } from '../fork/run.ts'
import type { Origin } from '../fork/run.ts'
import { nearestRank } from './watch.ts'
import { leadersAtFaults, withSwapped } from '../fork/same-aim.ts'
import { foremost, watchLeaders } from '../chaos/leaders.ts'
import { clusterInfoOf, createWorld } from '../sim/create.ts'
import type { Recording } from '../recording/format.ts'
import type { Mission } from '../sim/model/scenario.ts'

/**
 * Computes the reference score: what correct bots score from the start of the round under the same faults at the same
 * times. A fault that hit the leader is redirected to the bots' leader. Runs differ only in the random choices for
 * messages and clients.
 */

/** Number of runs for one reference score. */
export const PAR_ROUNDS = 100
/** The percentage of runs that score between `low` and `high`. Differences within that range are due to chance. */
const MIDDLE_PERCENT = 80

export interface Range {
  /** The median. */
  total: number
  low: number
  high: number
}
export interface Par extends Range {
  rounds: number
  /** The score range of each seat. */
  seats: readonly Range[]
  /** The median at each sample of `watchScoreTimeline`. */
  course: readonly number[]
}

type ParRound = Earned & { course?: readonly number[] }

/**
 * Returns the bots' starting state. Correct play includes fixing unsafe parameters, such as R = W = 1, and tuning those
 * that the mission leaves to be improved.
 */
function startOfPar(origin: Origin): Origin {
  const { mission, header } = origin
  const { parTimings } = mission
  if (parTimings !== undefined) {
    const tuned: Mission = { ...mission, timings: level => ({ ...mission.timings(level), ...parTimings(level) }) }
    return { ...origin, ready: createWorld(tuned, header.seed, header.settings) }
  }
  return mission.isSafeWith?.(clusterInfoOf(mission, header)) === false
    ? { ...origin, ready: createWorld(mission, header.seed, { ...header.settings, chosen: {} }) }
    : broughtTo(origin, 0)
}

/**
 * Returns a function that plays run `n`, counting from 1, and returns its score. `origin` is the start of the round.
 */
export function parRounds(origin: Origin): (n: number) => ParRound {
  const { nodes, seed, settings } = origin.header
  // Nodes of a start position have different initial states, so faults are not redirected.
  const led = leadersAtFaults(origin.mission, settings.position === undefined ? (origin.facts ?? []) : [])
  const near = { ...startOfPar(origin), facts: null }
  const plan = { atMs: 0, changes: nodes.map((_, seat) => ({ kind: 'play' as const, seat, belief: null })) }
  return n => {
    const earned = watchCourse(origin.mission, origin.header, origin.endMs)
    const leaders = watchLeaders(origin.mission)
    runFork(near, plan, {
      luck: luckOf(seed, n),
      undigested: true,
      sink: fact => {
        earned.take(fact)
        leaders.onFact(fact)
      },
      aim: fault => withSwapped(fault, led.get(fault.id), foremost(leaders)),
    })
    return earned.result()
  }
}

/** Plays all runs, one per `next()`. */
export function* parSteps(origin: Origin): Generator<void, Par | null, void> {
  const round = parRounds(origin)
  const earned: ParRound[] = []
  for (let n = 1; n <= PAR_ROUNDS; n++) {
    earned.push(round(n))
    yield
  }
  return parOf(earned)
}

/** Replays a recording made by this version, and then plays all runs. */
export function* parStepsOf(mission: Mission, recording: Recording): Generator<unknown, Par | null, void> {
  return yield* parSteps(originOf(mission, yield* replaySteps(recording), 0))
}

/** Returns the median and the middle range of the results. */
function rangeOf(results: readonly number[]): Range {
  const inOrder = results.toSorted((a, b) => a - b)
  const at = (percent: number): number => nearestRank(inOrder, percent) ?? 0
  return { total: at(50), low: at((100 - MIDDLE_PERCENT) / 2), high: at((100 + MIDDLE_PERCENT) / 2) }
}

/** Aggregates the runs. Returns null if there are none. */
export function parOf(rounds: readonly ParRound[]): Par | null {
  const seats = rounds[0]?.seats
  return seats === undefined
    ? null
    : {
        ...rangeOf(rounds.map(({ total }) => total)),
        rounds: rounds.length,
        course: (rounds[0]?.course ?? []).map((_, step) => rangeOf(rounds.map(one => one.course?.[step] ?? 0)).total),
        seats: seats.map((_, seat) => rangeOf(rounds.map(one => one.seats[seat] ?? 0))),
      }
}

/**
 * Computes the reference score for a recording's text synchronously. Returns null if it is damaged or from another
 * version.
 */
export function parOfText(text: string): Par | null {
  const recording = playableIn(text)
  return recording === null ? null : runThrough(parStepsOf(missionOf(recording.header), recording))
}
