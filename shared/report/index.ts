import { describeViolation } from '../describe/facts.ts'
import type { FactDescriber } from '../describe/facts.ts'
import { createMetricFolds, foldMissionMetrics, meets } from '../analysis/figures.ts'
import { qualitySteps, summarizeQuality } from '../analysis/decisions/decision-quality.ts'
import { versionsOf } from '../recording/replay.ts'
import type { Replayed } from '../recording/replay.ts'
import { watchEarned } from '../analysis/earned.ts'
import { foldScore, inTimeShare, newScore, scoreOf } from '../analysis/score.ts'
import { worstFirst } from '../analysis/worst-first.ts'
import { watchTrials } from '../analysis/trials.ts'
import type { Mission } from '../sim/model/scenario.ts'
import { runThrough } from '../recording/run-steps.ts'
import { watchBurdens } from './burdens.ts'
import { watchPower } from './power.ts'
import { REPORT_FORMAT } from './report.ts'
import type { ReportedViolation, MissionMetric, Report, SeatReport } from './report.ts'
import { watchRequests } from './requests.ts'
import { watchSeats } from './seats.ts'
import { watchSkew } from './skew.ts'

/** Facts folded between yields, so that the page stays responsive. */
const FACTS_PER_SLICE = 2_000

/** Formats violations. The default is English. */
type ViolationFormatter = Pick<FactDescriber, 'describeViolation'>

/**
 * Builds the report of a replayed round incrementally. `missionMetrics` must be localised to the report's language. A replay
 * from cached facts (`fromCache`) yields everything except decision quality, which needs the nodes' state.
 */
export function* reportSteps(
  replayed: Replayed,
  mission: Mission,
  formatter: ViolationFormatter = { describeViolation },
): Generator<void, Report, void> {
  const { recording, facts, endMs, fromCache } = replayed
  const { header } = recording
  const { nodes, settings } = header
  const requests = watchRequests(nodes, mission)
  const burdens = watchBurdens(nodes, mission)
  const power = watchPower(nodes, mission)
  const skew = watchSkew(nodes, settings.clockOffsetsMs)
  const seats = watchSeats(recording, facts)
  const score = newScore(nodes)
  const earned = watchEarned(mission, recording.header)
  const trials = watchTrials(mission, recording.header)
  const folds = createMetricFolds(mission, recording.header)
  for (const [at, fact] of facts.entries()) {
    for (const watch of [requests, burdens, power, skew, seats]) watch.take(fact)
    foldScore(score, fact, mission)
    earned.onFact(fact)
    trials.take(fact)
    foldMissionMetrics(folds, fact)
    if (at % FACTS_PER_SLICE === 0) yield
  }
  const quality = fromCache ? [] : yield* qualitySteps(recording, mission, endMs)
  const requestMetrics = requests.result(endMs)
  const burden = burdens.result(endMs)
  const powers = power.result(endMs)
  const clocks = skew.result(endMs)
  const doings = seats.result(endMs)
  const scored = scoreOf(score, trials.isSafetyTried())
  const { missed, excused } = scored
  const missionMetrics = folds.map(({ id, metric, state }): MissionMetric => {
    const value = metric.value(state, endMs)
    return { id, title: metric.title, unit: metric.unit, value, objective: metric.objective, met: meets(metric, value) }
  })
  const without = folds.find(({ id }) => id === mission.leading?.leaderlessMetric)
  const withoutMs = without?.metric.totals?.at(without.state, endMs)['withoutMs'] ?? null
  return {
    format: REPORT_FORMAT,
    missionId: header.scenario,
    cluster: header.cluster,
    round: header.round,
    seed: header.seed,
    nodes,
    level: settings.level,
    endMs,
    closed: replayed.closed,
    trusted: replayed.digestOk && replayed.damage === null,
    versions: versionsOf(header),
    factsOnly: fromCache,
    damage: replayed.damage,
    metrics: {
      clients:
        settings.customers && mission.workload.clientCount(settings.nodes, settings.level) > 0
          ? { ...requestMetrics.all, missed, excused, inTimeShare: inTimeShare(scored.served, missed) }
          : null,
      earned: earned.result(endMs),
      score: scored,
      ...burden.all,
      ...powers.all,
      ...(withoutMs === null ? {} : { leaderless: { ms: withoutMs, share: endMs === 0 ? 0 : withoutMs / endMs } }),
      skewMs: clocks.skewMs,
    },
    missionMetrics,
    promises: Object.keys(mission.invariants).map(invariant => ({ invariant, ...trials.standing(invariant, endMs) })),
    violations: worstFirst(replayed.violations).map((violation): ReportedViolation => ({
      fact: violation.n,
      atMs: violation.atMs,
      invariant: violation.claim,
      severity: violation.severity,
      witness: violation.because,
      sentence: formatter.describeViolation(violation, mission),
      prevention: mission.invariants[violation.claim]?.prevention ?? '',
    })),
    seats: nodes.flatMap((node, seat): SeatReport[] => {
      const did = doings[node]
      const at = requestMetrics.at[node]
      const load = burden.at[node]
      const ran = powers.at[node]
      const own = quality.find(one => one.seat === seat)
      return did === undefined || at === undefined || load === undefined || ran === undefined
        ? []
        : [
            {
              node,
              seat,
              ...did,
              quality: own === undefined ? null : summarizeQuality(own),
              ...at,
              ...ran,
              ...load,
              offsetMs: clocks.offsets[node] ?? 0,
            },
          ]
    }),
  }
}

/** Builds the report synchronously. */
export const reportOf = (replayed: Replayed, mission: Mission, formatter?: ViolationFormatter): Report =>
  runThrough(reportSteps(replayed, mission, formatter))
