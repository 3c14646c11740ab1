// The figures that challenges report. Each is rounded as the page shows it, so that a value which reads as meeting its
// objective does meet it.

import { sum } from '../util/arithmetic.ts'

/** Rounds a duration to a tenth of a second. */
export const roundMs = (ms: number): number => 100 * Math.round(ms / 100)

/** Returns the mean of durations, or null if there are none. */
export const meanMs = (durationsMs: readonly number[]): number | null =>
  durationsMs.length === 0 ? null : roundMs(sum(durationsMs) / durationsMs.length)

/** Returns a whole percentage, or null if `total` is 0. */
export const percentOf = (count: number, total: number): number | null =>
  total === 0 ? null : Math.round((100 * count) / total)

/** Returns the smallest value that at least `percent` of all values do not exceed, or null if there are none. */
export const percentileOf = (values: readonly number[], percent: number): number | null =>
  values.toSorted((a, b) => a - b)[Math.max(0, Math.ceil((percent * values.length) / 100) - 1)] ?? null
