import type { ClusterInfo } from './invariant.ts'
import type { Fact } from './facts.ts'

/** Counts and durations accumulated since the start of the round. */
export type MetricTotals = { readonly [name: string]: number }

/** A metric: a number computed from the facts of one cluster, with its objective. */
export interface Metric {
  title: string
  unit: 'ms' | 'count' | 'percent'
  /** Returns the initial state, as plain JSON. `fold` then updates it in place with each fact. */
  init(cluster: ClusterInfo): object
  fold(state: object, fact: Fact): void
  /** Returns the current value, or null while there is no data. */
  value(state: object, nowMs: number): number | null
  /**
   * Support for time windows: `at` returns the running totals, and `value` computes the metric from their increase over
   * a window. Absent for a metric about a single event, such as the last heal.
   */
  totals?: { at(state: object, nowMs: number): MetricTotals; value(increase: MetricTotals): number | null }
  objective: { atMost?: number; atLeast?: number } | null
  /** Percentile bounds for correct bots. `{ 90: 500 }` means that the value is at most 500 in at least 90% of runs. */
  percentileBounds?: { readonly [percent: number]: number }
}
