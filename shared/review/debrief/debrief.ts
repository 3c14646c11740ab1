// Computes a student's debrief from the recording, in the browser. A first replay evaluates the whole round, unless the
// round ran in this page and was evaluated as it went. A second rebuilds the states in which the student made the
// decisions that are worth a review. The debrief can be shown as soon as the first of those is certain.

import type { NodeDecision } from '../../analysis/decisions/decision.ts'
import { isNotable } from '../../analysis/incidents/ranking.ts'
import { createMetricFolds, foldMissionMetrics, metricValues } from '../../analysis/mission-metrics.ts'
import { isUnsafe } from '../../analysis/root-cause.ts'
import { watchResult } from '../../analysis/round-result.ts'
import { recordingEndMs } from '../../recording/format.ts'
import type { Recording } from '../../recording/format.ts'
import { fail } from '../../sim/model/assert.ts'
import type { Fact } from '../../sim/model/facts.ts'
import { isAnsweredLate } from '../../sim/model/incident.ts'
import type { Incident, IncidentOutline } from '../../sim/model/incident.ts'
import { brokenAssumptionOf } from '../../sim/model/results.ts'
import type { Mission } from '../../sim/model/mission.ts'
import type { RoundResult, StudentScore } from '../../sim/model/results.ts'
import type { NodeId, RoundStart, Self } from '../../sim/model/types.ts'
import type { Simulation } from '../../sim/simulation.ts'
import { findIsolations } from './isolation.ts'
import type { Isolation } from './isolation.ts'
import { replayWithObservers } from './observed-replay.ts'
import type { ReplayObserver } from './observed-replay.ts'
import { findOwnMistakes, watchReviews } from './reviews.ts'
import type { Review } from './reviews.ts'

/** The number of incidents that the details list, apart from the reviewed ones. */
const OTHER_INCIDENTS_MAX = 5

/** One student's debrief. Its text is in the language of the mission that produced it. */
export interface Debrief {
  node: NodeId
  /** The cluster's result. */
  result: RoundResult
  /** Every press of the student, and every overdue card that got no right answer, in order. */
  decisions: readonly NodeDecision[]
  /** The student's own result. Null if only a bot played the seat. */
  score: StudentScore | null
  /** The best incident that violated safety, if none of the student's own did. */
  incidentOfOthers: Incident | null
  /** The best incident that followed from a broken assumption. */
  brokenAssumption: Incident | null
  /** The best few of the cluster's notable incidents that have no review, and the number of all of them. */
  unreviewed: { best: readonly Incident[]; count: number }
  isolations: readonly Isolation[]
  /** The student's incidents, in rank order. Without a mistake it is one good decision, if there was any. */
  reviews: readonly Review[]
  /** The mission's metrics at the end of the round, by id. */
  metrics: { readonly [id: string]: number | null }
  /** The node's state at the end of the round. Null if it was down, because a crashed node has no memory. */
  finalSelf: Self | null
  /** All facts of the round if the mission draws illustrations, and otherwise none. */
  illustratedFacts: readonly Fact[]
}

/** Evaluates a running simulation for a seat's debrief. Call `onFact` with every fact, in order from fact 0. */
export function watchRound(mission: Mission, round: RoundStart, getSim: () => Simulation) {
  const results = watchResult(mission, round, getSim, { retainsCards: true })
  const metrics = createMetricFolds(mission, round)
  return {
    results,
    metrics,
    getSim,
    onFact(fact: Fact): void {
      results.onFact(fact)
      foldMissionMetrics(metrics, fact)
    },
  }
}
export type RoundEvaluation = ReturnType<typeof watchRound>

/** Evaluates a recording incrementally. It must be from this version. */
export function* evaluateInSteps(mission: Mission, recording: Recording): Generator<void, RoundEvaluation, void> {
  let replayed: Simulation | null = null
  const evaluation = watchRound(mission, recording.header, () => replayed ?? fail('the replay has not started'))
  const observer: ReplayObserver = {
    onFact(fact, sim) {
      replayed = sim
      evaluation.onFact(fact)
    },
  }
  yield* replayWithObservers(mission, recording, [observer])
  return evaluation
}

const violatesSafety = ({ violation }: IncidentOutline): boolean => violation !== null && isUnsafe(violation)

const isExcused = ({ node, violation }: IncidentOutline): boolean =>
  node === null && violation !== null && brokenAssumptionOf(violation) !== undefined

/** As much of a debrief as its first screen needs. */
interface DebriefOpening {
  /** It has only the first review, and no unreviewed incidents. */
  debrief: Debrief
  /** Computes the whole debrief. */
  remainingSteps: Generator<void, Debrief, void>
}

/**
 * Builds the opening of a seat's debrief incrementally. The recording must be from this version. Passing the
 * `liveEvaluation` of a round that ran in this page saves the first replay.
 */
export function* openDebriefInSteps(
  mission: Mission,
  recording: Recording,
  seat: number,
  liveEvaluation?: RoundEvaluation,
): Generator<void, DebriefOpening, void> {
  const { header } = recording
  const node = header.nodes[seat] ?? fail(`a cluster of ${header.nodes.length} has no seat ${seat}`)
  const endMs = recordingEndMs(recording)
  const { results, metrics, getSim } = liveEvaluation ?? (yield* evaluateInSteps(mission, recording))
  const decisions = results.quality.result().find(quality => quality.seat === seat)?.decisions ?? []
  const { incidents } = results
  const ownMistakes = findOwnMistakes(results, node)
  const isBlamed = incidents.outlines().some(outline => ownMistakes.has(outline.id) && violatesSafety(outline))
  const brokenAssumption = incidents.best(isExcused)
  const isolations = findIsolations(mission, results.trace, node)
  const reviews = watchReviews(mission, { seat, results, decisions, ownMistakes, brokenAssumption, isolations })
  const replay = replayWithObservers(mission, recording, [reviews])
  while (!reviews.isFirstFinal() && replay.next().done !== true) yield
  const debrief: Debrief = {
    node,
    result: results.result(),
    decisions: decisions.filter(decision => !isAnsweredLate(decision)),
    score: results.studentScore(seat),
    incidentOfOthers: isBlamed ? null : incidents.best(violatesSafety),
    brokenAssumption,
    unreviewed: { best: [], count: 0 },
    isolations,
    reviews: reviews.result().slice(0, 1),
    metrics: metricValues(metrics, endMs),
    finalSelf: getSim().world.nodes[seat]?.isUp === true ? getSim().self(seat) : null,
    illustratedFacts: mission.play.illustrate === undefined ? [] : results.trace.facts,
  }
  function* finish(): Generator<void, Debrief, void> {
    while (!reviews.isDone() && replay.next().done !== true) yield
    const reviewed = new Set(reviews.result().map(({ incident }) => incident?.id))
    const isListed = (outline: IncidentOutline): boolean => isNotable(mission, outline) && !reviewed.has(outline.id)
    const best: Incident[] = []
    for (const incident of incidents.ranked(isListed)) {
      best.push(incident)
      if (best.length === OTHER_INCIDENTS_MAX) break
      yield
    }
    const unreviewed = { best, count: incidents.outlines().filter(isListed).length }
    return { ...debrief, reviews: reviews.result(), unreviewed }
  }
  return { debrief, remainingSteps: finish() }
}

/** Builds a seat's whole debrief incrementally. The recording must be from this version. */
export function* buildDebriefInSteps(
  mission: Mission,
  recording: Recording,
  seat: number,
): Generator<void, Debrief, void> {
  const { remainingSteps } = yield* openDebriefInSteps(mission, recording, seat)
  return yield* remainingSteps
}
