import type { Fact } from '../sim/model/facts.ts'
import type { Mission } from '../sim/model/mission.ts'
import type { MetricTotals } from '../sim/model/metric.ts'
import type { Json, RoundStart, SimMs } from '../sim/model/types.ts'
import { createMetricFolds, metricValues, foldMissionMetrics } from './mission-metrics.ts'
import { isUnsafe } from './root-cause.ts'

/**
 * The window of recent metrics in simulated ms: twelve wall-clock seconds at help level L3, and long enough for an
 * election or a crash.
 */
export const RECENT_WINDOW_MS = 120_000
/** The window's start advances in steps of this length. */
const STEP_MS = 5_000

/** What students see of their cluster's metrics. */
export interface MetricsUpdate {
  /** Values over the last `RECENT_WINDOW_MS`. */
  recent: { readonly [metric: string]: number | null }
  /** The violations of safety so far. */
  violations: number
  /** Data for the mission's chart, if it has one. */
  chart?: Json
}

export interface MetricsWatcher {
  onFact(fact: Fact): void
  /**
   * Returns the values over the last `RECENT_WINDOW_MS`, and any chart data. All facts before `nowMs` must
   * have been passed to `onFact`.
   */
  valuesAt(nowMs: SimMs): MetricsUpdate
}

/**
 * Returns whether students see their cluster's metrics during a round, although no single node could know them. They do
 * if they have sliders or a goal, but never in a mission with secret roles, which a metric could give away.
 */
export const hasLiveMetrics = (mission: Mission, { level, stage }: RoundStart['settings']): boolean =>
  mission.setup.secretRoles === undefined && (level === 'L3' || stage === 'challenge')

/** Returns by how much each of a metric's totals has grown since `before`. */
export const subtractSums = (sums: MetricTotals, before: MetricTotals = {}): MetricTotals =>
  Object.fromEntries(Object.entries(sums).map(([name, sum]) => [name, sum - (before[name] ?? 0)]))

/**
 * Tracks a mission's metrics for students. They need recent values, because late in a round a parameter change barely
 * moves the overall mean.
 */
export function watchMetrics(mission: Mission, round: RoundStart): MetricsWatcher {
  const folds = createMetricFolds(mission, round)
  /** The sums of every metric at each step of the window, oldest first. */
  const checkpoints: (MetricTotals | undefined)[][] = []
  const { chart } = mission.view
  const chartState = chart?.init() ?? {}
  let violations = 0
  let nextMs = 0
  const checkpointUntil = (nowMs: SimMs): void => {
    for (; nextMs <= nowMs; nextMs += STEP_MS) {
      checkpoints.push(folds.map(({ metric, state }) => metric.totals?.at(state, nextMs)))
      if (checkpoints.length > RECENT_WINDOW_MS / STEP_MS + 1) checkpoints.shift()
    }
  }
  return {
    onFact(fact) {
      checkpointUntil(fact.atMs)
      foldMissionMetrics(folds, fact)
      chart?.fold(chartState, fact)
      if (fact.kind === 'violated' && isUnsafe(fact)) violations++
    },
    valuesAt(nowMs) {
      const standing = { violations }
      checkpointUntil(nowMs)
      const recent = { ...metricValues(folds, nowMs) }
      for (const [index, { id, metric, state }] of folds.entries())
        if (metric.totals !== undefined)
          recent[id] = metric.totals.value(subtractSums(metric.totals.at(state, nowMs), checkpoints[0]?.[index]))
      return { recent, ...standing, ...(chart && { chart: chart.data(chartState) }) }
    },
  }
}
