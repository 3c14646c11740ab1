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
import { clusterOf, createWorld } from '../sim/create.ts'
import type { Recording } from '../recording/format.ts'
import type { Scenario } from '../sim/model/scenario.ts'

/**
 * Par: what a cluster earns in which bots play well, from the first moment on, under the same faults at the same times.
 * What hit the leader hits the bots' leader. Only the luck of messages and customers differs from round to round.
 */

/** So many rounds are played for a par. */
export const PAR_ROUNDS = 100
/** In so many of a hundred of them the result lies between `low` and `high`: what is in there is luck. */
const MIDDLE_PERCENT = 80

export interface Range {
  /** The median. */
  total: number
  low: number
  high: number
}
export interface Par extends Range {
  rounds: number
  /** What each seat earns in those rounds. */
  seats: readonly Range[]
  /** The median at each step of the round, as `watchCourse` tells them. */
  course: readonly number[]
}

type ParRound = Earned & { course?: readonly number[] }

/**
 * Where bots begin. To play well is also to put numbers right with which nobody can, such as R = W = 1, and those that
 * a mission leaves to be improved.
 */
function startOfPar(origin: Origin): Origin {
  const { scenario, header } = origin
  const { parTimings } = scenario
  if (parTimings !== undefined) {
    const tuned: Scenario = { ...scenario, timings: level => ({ ...scenario.timings(level), ...parTimings(level) }) }
    return { ...origin, ready: createWorld(tuned, header.seed, header.settings) }
  }
  return scenario.isSafeWith?.(clusterOf(scenario, header)) === false
    ? { ...origin, ready: createWorld(scenario, header.seed, { ...header.settings, chosen: {} }) }
    : broughtTo(origin, 0)
}

/** What round `n` earned, from 1. `origin`: the beginning of the round. */
export function parRounds(origin: Origin): (n: number) => ParRound {
  const { nodes, seed, settings } = origin.header
  // The nodes of a start position differ by what they begin with: none can take the place of another.
  const led = leadersAtFaults(origin.scenario, settings.position === undefined ? (origin.facts ?? []) : [])
  const near = { ...startOfPar(origin), facts: null }
  const plan = { atMs: 0, changes: nodes.map((_, seat) => ({ kind: 'play' as const, seat, belief: null })) }
  return n => {
    const earned = watchCourse(origin.scenario, origin.header, origin.endMs)
    const leaders = watchLeaders(origin.scenario)
    runFork(near, plan, {
      luck: luckOf(seed, n),
      undigested: true,
      sink: fact => {
        earned.take(fact)
        leaders.take(fact)
      },
      aim: fault => withSwapped(fault, led.get(fault.id), foremost(leaders)),
    })
    return earned.result()
  }
}

/** Plays all rounds of a par: each `next()` plays one. */
export function* parSteps(origin: Origin): Generator<void, Par | null, void> {
  const round = parRounds(origin)
  const earned: ParRound[] = []
  for (let n = 1; n <= PAR_ROUNDS; n++) {
    earned.push(round(n))
    yield
  }
  return parOf(earned)
}

/** The same from a recording of this version, which is played again first. */
export function* parStepsOf(mission: Scenario, recording: Recording): Generator<unknown, Par | null, void> {
  return yield* parSteps(originOf(mission, yield* replaySteps(recording), 0))
}

/** The median of some results, and where most of them lie. */
function rangeOf(results: readonly number[]): Range {
  const inOrder = results.toSorted((a, b) => a - b)
  const at = (percent: number): number => nearestRank(inOrder, percent) ?? 0
  return { total: at(50), low: at((100 - MIDDLE_PERCENT) / 2), high: at((100 + MIDDLE_PERCENT) / 2) }
}

/** Par of these rounds; null for none. */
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
 * Par of the cluster in a recording, given as text, in one go; null where it cannot be played on as it went: made by
 * another version, or damaged.
 */
export function parOfText(text: string): Par | null {
  const recording = playableIn(text)
  return recording === null ? null : runThrough(parStepsOf(missionOf(recording.header), recording))
}
