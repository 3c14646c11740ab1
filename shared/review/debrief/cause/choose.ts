// Chooses the one cause that the whole class discusses. The choice depends only on the recordings, so the projector
// view and the instructor view reach the same one without talking to each other. In order of preference:
//   1. a case that a client saw, or else another severe one: the earliest of the most frequent mistake that has one,
//      unless its harm came much later;
//   2. if no client noticed, a case of the most frequent mistake;
//   3. a violation of liveness, in the missions that are about it;
//   4. a bot's mistake.

import { computeResultInSteps } from '../../../analysis/stars.ts'
import type { ResultWatcher } from '../../../analysis/stars.ts'
import type { Recording } from '../../../recording/format.ts'
import type { Mission } from '../../../sim/model/mission.ts'
import type { RootCause } from '../../../sim/model/results.ts'
import { casesOf, compareCases, isLiveness, isSevere, rankCases } from './cases.ts'
import type { Case } from './cases.ts'
import { botRoundsInSteps } from './other-rounds.ts'
import { buildCauseSlide } from './slide.ts'
import type { CauseSlide } from './slide.ts'
import { traceCause } from './trace.ts'

/** How many cases of one kind of mistake are offered to the mission. Each costs several replays. */
const CASES_TRIED_MAX = 12

/** A recording, with the results of its replay. */
export interface AnalysedRound {
  recording: Recording
  results: ResultWatcher
}

export interface ChosenCause {
  /** The round that has the violation: a cluster's or the bots'. */
  round: AnalysedRound
  cause: RootCause
  slide: CauseSlide
  /**
   * Where the cause comes from. `class`: it happened in the round. `unnoticed`: it happened, but no client noticed.
   * `bots`: bots played it.
   */
  source: 'class' | 'unnoticed' | 'bots'
  /**
   * The recording in which the decision was made, by which node, and when. Null for bots. Not for the projector view.
   */
  origin: { recording: Recording; node: string; atMs: number } | null
}

type Steps<Result> = Generator<unknown, Result, void>

type AnalysedCase = Case<AnalysedRound>

/** Replays a recording for its results, and yields often. */
export function* analyseRoundInSteps(mission: Mission, recording: Recording): Steps<AnalysedRound> {
  const results = yield* computeResultInSteps(recording, mission)
  // The watcher finds the causes on demand. Finding those of all clusters at once would block a page.
  results.causes()
  return { recording, results }
}

/** Returns the first of the cases that the mission can explain. */
function* explainFirst(
  mission: Mission,
  cases: readonly AnalysedCase[],
): Steps<(AnalysedCase & { slide: CauseSlide }) | null> {
  for (const item of cases.slice(0, CASES_TRIED_MAX)) {
    yield
    const traced = traceCause(mission, item.round.recording, item.round.results.trace.facts, item.cause)
    const slide = traced === null ? null : buildCauseSlide(mission, traced)
    if (slide !== null) return { ...item, slide }
  }
  return null
}

function* explainBots(mission: Mission, nodes: number): Steps<ChosenCause | null> {
  for (const recording of botRoundsInSteps(mission, nodes)) {
    yield
    if (recording === null) continue
    const cases = casesOf(mission, yield* analyseRoundInSteps(mission, recording))
    const found = yield* explainFirst(mission, cases.toSorted(compareCases))
    if (found !== null) return { ...found, source: 'bots', origin: null }
  }
  return null
}

/**
 * Chooses the cause to discuss from the shortlisted rounds, and yields often. Returns null if there are no rounds,
 * if their start position has its own question, or if the mission can explain no mistake.
 */
export function* chooseCauseInSteps(mission: Mission, rounds: readonly AnalysedRound[]): Steps<ChosenCause | null> {
  const settings = rounds[0]?.recording.header.settings
  if (settings === undefined || settings.position !== undefined) return null

  for (const group of rankCases(rounds.flatMap(round => casesOf(mission, round)))) {
    const found = yield* explainFirst(mission, group)
    if (found === null) continue
    const { node, cause } = found
    const { recording } = found.round
    const origin = { recording, node, atMs: cause.atMs }
    return { ...found, source: isSevere(found) || isLiveness(found) ? 'class' : 'unnoticed', origin }
  }
  return yield* explainBots(mission, settings.nodes)
}
