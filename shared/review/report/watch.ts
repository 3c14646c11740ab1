import type { Fact } from '../../sim/model/facts.ts'
import type { SimMs } from '../../sim/model/types.ts'
import type { Latencies, MaxAndMean } from './report.ts'
import { PERCENTILES } from '../../analysis/load.ts'

/** Computes one part of a report. It receives the facts in order, and then the round's end time. */
export interface ReportPartWatcher<R> {
  onFact(fact: Fact): void
  result(endMs: SimMs): R
}

/** A piecewise-constant value that tracks its maximum and its time-weighted mean. */
export class TimeWeightedGauge {
  max = 0
  #value = 0
  #sinceMs: SimMs = 0
  /** Its integral over time. */
  #area = 0

  constructor(initialValue = 0) {
    this.set(initialValue, 0)
  }

  set(value: number, atMs: SimMs): void {
    if (value === this.#value) return
    this.#area += this.#value * (atMs - this.#sinceMs)
    this.#value = value
    this.#sinceMs = atMs
    this.max = Math.max(this.max, value)
  }

  /** The integral from the start to `endMs`. */
  areaUntil(endMs: SimMs): number {
    return this.#area + this.#value * (endMs - this.#sinceMs)
  }

  maxAndMean(endMs: SimMs): MaxAndMean {
    return { max: this.max, mean: endMs === 0 ? 0 : this.areaUntil(endMs) / endMs }
  }
}

/** Returns the nearest-rank percentile of sorted values, or null if there are none. */
export function nearestRank(ascending: readonly number[], percent: number): number | null {
  // Use integer tenths: 99.9% of 1000 is exactly rank 999, which floating point would round up to 1000.
  const rank = Math.ceil((ascending.length * Math.round(percent * 10)) / 1_000)
  return ascending[Math.max(1, rank) - 1] ?? null
}

export const latenciesOf = (ascending: readonly number[]): Latencies =>
  Object.fromEntries(PERCENTILES.map(percent => [String(percent), nearestRank(ascending, percent)])) as Latencies
