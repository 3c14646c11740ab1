import type { Metric, MetricTotals } from '../sim/model/metric.ts'

/** A figure that is reckoned from sums alone, in the same way for a whole round and for a stretch of it. */
export function summed<State extends object, S extends MetricTotals>(
  at: (state: State, nowMs: number) => S,
  value: (sums: S) => number | null,
): Required<Pick<Metric, 'value' | 'totals'>> {
  return { totals: { at, value }, value: (state: State, nowMs) => value(at(state, nowMs)) }
}
