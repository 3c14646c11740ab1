import type { Fact } from '../sim/model/facts.ts'
import type { Mission } from '../sim/model/mission.ts'
import type { Metric } from '../sim/model/metric.ts'
import type { RoundStart, SimMs } from '../sim/model/types.ts'
import { clusterInfoOf } from '../sim/create-world.ts'

/** The running state of one mission metric in a round. */
export interface MetricFold {
  id: string
  metric: Metric
  state: object
}

export function createMetricFold(mission: Mission, id: string, metric: Metric, round: RoundStart): MetricFold {
  return { id, metric, state: metric.init(clusterInfoOf(mission, round)) }
}

/** Creates the initial running state of each of a mission's metrics. */
export function createMetricFolds(mission: Mission, round: RoundStart): MetricFold[] {
  return Object.entries(mission.scoring.metrics).map(([id, metric]) => createMetricFold(mission, id, metric, round))
}

export function foldMissionMetrics(folds: readonly MetricFold[], fact: Fact): void {
  for (const { metric, state } of folds) metric.fold(state, fact)
}

/** Returns the current value of each metric by id. A value is null if there is no data. */
export const metricValues = (folds: readonly MetricFold[], nowMs: SimMs): { [id: string]: number | null } =>
  Object.fromEntries(folds.map(({ id, metric, state }) => [id, metric.value(state, nowMs)]))

/** Returns whether a value meets the metric's objective, or null if either is missing. */
export function meetsObjective(metric: Pick<Metric, 'objective'>, value: number | null): boolean | null {
  const { objective } = metric
  if (objective === null || value === null) return null
  return (
    (objective.atMost === undefined || value <= objective.atMost) &&
    (objective.atLeast === undefined || value >= objective.atLeast)
  )
}

/** A metric's value, and whether it meets the metric's objective (see `meetsObjective`). */
export type Measurement = Omit<MetricFold, 'state'> & { value: number | null; met: boolean | null }

export function measureFolds(folds: readonly MetricFold[], nowMs: SimMs): Measurement[] {
  return folds.map(({ id, metric, state }) => {
    const value = metric.value(state, nowMs)
    return { id, metric, value, met: meetsObjective(metric, value) }
  })
}

/** Measures all metrics of a mission over the facts of a round. */
export function measureRound(mission: Mission, round: RoundStart, facts: readonly Fact[], endMs: SimMs): Measurement[] {
  const folds = createMetricFolds(mission, round)
  for (const fact of facts) foldMissionMetrics(folds, fact)
  return measureFolds(folds, endMs)
}
