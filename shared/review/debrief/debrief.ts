// Computes a student's debrief from the recording, in the browser. A replay evaluates the whole round, unless the round
// ran in this page and was evaluated as it went. The moment of a review is rebuilt only when it is needed.

import { createMetricFolds, foldMissionMetrics, metricValues } from '../../analysis/mission-metrics.ts'
import type { Stint } from '../../analysis/decisions/decision-quality.ts'
import { testBlameInSteps } from '../../analysis/incidents/blame-test.ts'
import type { Interval } from '../../analysis/incidents/involvement.ts'
import { isUnsafe } from '../../analysis/root-cause.ts'
import { watchResult } from '../../analysis/round-result.ts'
import { inputsOf, recordingEndMs } from '../../recording/format.ts'
import type { Recording } from '../../recording/format.ts'
import type { Checkpoint } from '../../recording/replay.ts'
import { initialCheckpoint } from '../../recording/seek.ts'
import { fail } from '../../sim/model/assert.ts'
import type { Fact, FactOf } from '../../sim/model/facts.ts'
import { isUntested } from '../../sim/model/incident.ts'
import type { Incident, IncidentOutline } from '../../sim/model/incident.ts'
import { brokenAssumptionOf } from '../../sim/model/results.ts'
import type { Mission } from '../../sim/model/mission.ts'
import type { RoundResult, StudentScore } from '../../sim/model/results.ts'
import type { NodeId, RoundStart, Self, SimMs } from '../../sim/model/types.ts'
import type { Contribution } from '../../sim/model/view/contribution.ts'
import type { GoalResult } from '../../sim/model/view/play.ts'
import type { Simulation } from '../../sim/simulation.ts'
import { LaneRecorder } from '../lanes.ts'
import type { NodeLane } from '../lanes.ts'
import { RoundMoments } from '../moments/moments.ts'
import { findContributions } from './contributions.ts'
import { findIsolations } from './isolation.ts'
import type { Isolation } from './isolation.ts'
import { replayWithObservers } from './observed-replay.ts'
import type { ReplayObserver } from './observed-replay.ts'
import { findOwnMistakes, listReviewsInSteps } from './reviews.ts'
import type { Reviews } from './reviews.ts'

/** How many checkpoints an evaluation saves. Rebuilding a moment then replays only that fraction of the round. */
const CHECKPOINT_COUNT = 3

/** One student's debrief. Its text is in the language of the mission that produced it. */
export interface Debrief extends Reviews {
  node: NodeId
  /** The other nodes that a student played at any time. */
  classmateNodes: readonly NodeId[]
  /** The cluster's result. */
  result: RoundResult
  /** The states of all nodes, by seat. */
  lanes: readonly NodeLane[]
  /** The student's own result. Null if only a bot played the seat. */
  score: StudentScore | null
  /** Null if the goal is not a number, the seat changed hands, or the student violated safety. */
  goalResult: GoalResult | null
  /** The cluster's violations that count against its safety. */
  safetyViolations: readonly FactOf<'violated'>[]
  /** The times for which the student had the node, in order. */
  periods: readonly Interval[]
  /** The complaints that reached the node in those periods. */
  complaints: readonly FactOf<'complaint-received'>[]
  /** The best incident that followed from a broken assumption. */
  brokenAssumption: Incident | null
  isolations: readonly Isolation[]
  /** Who needed the student: at most three, in the order of time. */
  contributions: readonly Contribution[]
  /** The mission's metrics at the end of the round, by id. */
  metrics: { readonly [id: string]: number | null }
  /** The node's state at the end of the round. Null if it was down, because a crashed node has no memory. */
  finalSelf: Self | null
  /** All facts of the round if the mission draws illustrations, and otherwise none. */
  illustratedFacts: readonly Fact[]
}

/** Evaluates a running simulation for a seat's debrief. Connect `onFact` and `onInstantEnd` to it from its start. */
export function watchRound(mission: Mission, round: RoundStart, getSim: () => Simulation, reviewedSeat?: number) {
  const results = watchResult(mission, round, getSim, { retainsCards: true, reviewedSeat })
  const metrics = createMetricFolds(mission, round)
  const lanes = new LaneRecorder(mission, getSim)
  return {
    results,
    metrics,
    lanes,
    getSim,
    onFact(fact: Fact): void {
      results.onFact(fact)
      foldMissionMetrics(metrics, fact)
      lanes.onFact(fact)
    },
    onInstantEnd: (): void => lanes.onInstantEnd(),
  }
}
export type RoundEvaluation = ReturnType<typeof watchRound> & { checkpoints?: readonly Checkpoint[] }

/** Evaluates a recording incrementally. It must be from this version. `seat` is the only one to be reviewed. */
export function* evaluateInSteps(
  mission: Mission,
  recording: Recording,
  seat?: number,
): Generator<void, RoundEvaluation, void> {
  let replayed: Simulation | null = null
  const evaluation = watchRound(mission, recording.header, () => replayed ?? fail('the replay has not started'), seat)
  const endMs = recordingEndMs(recording)
  const inputs = inputsOf(recording)
  const checkpoints = [initialCheckpoint({ mission, recording })]
  const observer: ReplayObserver = {
    onFact(fact, sim) {
      replayed = sim
      evaluation.onFact(fact)
    },
    onInstantEnd(sim) {
      replayed = sim
      evaluation.onInstantEnd()
    },
    onSample({ world }) {
      const atMs = world.nowMs
      if (world.ended || atMs * CHECKPOINT_COUNT <= checkpoints.length * endMs) return
      checkpoints.push({
        atMs,
        inputs: inputs.filter(input => input.atMs <= atMs).length,
        world: JSON.stringify(world),
      })
    },
  }
  yield* replayWithObservers(mission, recording, [observer])
  return { ...evaluation, checkpoints }
}

const violatesSafety = ({ violation }: IncidentOutline): boolean => violation !== null && isUnsafe(violation)

const isExcused = ({ node, violation }: IncidentOutline): boolean =>
  node === null && violation !== null && brokenAssumptionOf(violation) !== undefined

/** Returns the time of each of a student's stints. One ends where the seat's next in `all` begins. */
const periodsOf = (own: readonly Stint[], all: readonly Stint[], endMs: SimMs): Interval[] =>
  own.map(({ seat, handover, fromMs }) => {
    const ofSeat = all.filter(stint => stint.seat === seat)
    return { fromMs, toMs: ofSeat[ofSeat.findIndex(stint => stint.handover === handover) + 1]?.fromMs ?? endMs }
  })

/**
 * Builds a seat's debrief incrementally. The recording must be from this version. Passing the
 * `liveEvaluation` of a round that ran in this page saves a replay. `stints` are the student's at this seat, from that
 * evaluation. Default: the seat's last with a student.
 */
export function* buildDebriefInSteps(
  mission: Mission,
  recording: Recording,
  seat: number,
  liveEvaluation?: RoundEvaluation,
  stints?: readonly Stint[],
): Generator<void, Debrief, void> {
  const { header } = recording
  const node = header.nodes[seat] ?? fail(`a cluster of ${header.nodes.length} has no seat ${seat}`)
  const endMs = recordingEndMs(recording)
  const { results, metrics, lanes, getSim, checkpoints } =
    liveEvaluation ?? (yield* evaluateInSteps(mission, recording, seat))
  const { incidents } = results
  const own = stints ?? results.quality.result().filter(stint => stint.seat === seat)
  const decisions = own.flatMap(stint => stint.decisions)
  const ownMistakes = findOwnMistakes(results, own)
  const isSuspect = (outline: IncidentOutline): boolean => outline.node === node && isUntested(outline)
  yield* testBlameInSteps({ mission, recording, results, checkpoints }, isSuspect)
  // A goal is measured over a node's whole round.
  const isShared = results.quality.hasChangedHands(node)
  const isBlamed = incidents.outlines().some(outline => ownMistakes.has(outline.id) && violatesSafety(outline))
  const brokenAssumption = incidents.best(isExcused)
  const isolations = findIsolations(mission, results.trace, node)
  const periods = periodsOf(own, results.quality.stints(), endMs)
  const { facts } = results.trace
  const moments = new RoundMoments({ mission, recording, endMs, ...(checkpoints && { checkpoints }) }, results)
  return {
    ...(yield* listReviewsInSteps({
      mission,
      node,
      results,
      moments,
      decisions,
      ownMistakes,
      brokenAssumption,
      isolations,
    })),
    node,
    classmateNodes: header.nodes.filter(
      other => other !== node && results.quality.stints().some(stint => stint.node === other && stint.hadStudent),
    ),
    result: results.result(),
    lanes: lanes.lanes(),
    score: results.scoreOf(own),
    goalResult: isBlamed || isShared ? null : (mission.play.goalResult?.(facts, node) ?? null),
    safetyViolations: facts.filter(fact => fact.kind === 'violated').filter(isUnsafe),
    periods,
    complaints: facts
      .filter(fact => fact.kind === 'complaint-received')
      .filter(
        fact => fact.node === node && periods.some(({ fromMs, toMs }) => fromMs <= fact.atMs && fact.atMs <= toMs),
      ),
    brokenAssumption,
    isolations,
    contributions: findContributions({ mission, settings: header.settings, results, node, stints: own }),
    metrics: metricValues(metrics, endMs),
    finalSelf: getSim().world.nodes[seat]?.isUp === true ? getSim().self(seat) : null,
    illustratedFacts: mission.play.illustrate === undefined ? [] : facts,
  }
}
