// Compares a benchmark's metrics with its baseline and with its goals. The baseline is what was last measured and
// committed, and only a result worse than that is a failure. A goal is what the project wants, and may be unmet.

import { existsSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { z } from 'zod'
import { formatTable } from '#server/cli/print.ts'

/** By how much a metric may be worse than its baseline. An absolute tolerance suits values near zero. */
type Tolerance = { percent: number } | { absolute: number }

/** The tolerances of noisy metrics. */
export const NOISE = {
  /** CPU time and memory. */
  resources: { percent: 30 },
  /** A median or a rate on the wall clock. */
  wallClock: { percent: 60 },
  /** A high percentile or a single sample, which one garbage collection can decide. */
  tail: { percent: 200 },
} as const satisfies Record<string, Tolerance>

/** One result of a benchmark. */
export interface Metric {
  /** Identifies the metric in the baseline, and includes its unit. */
  name: string
  value: number
  /** The same quantity for a reference workload in the same run. The baseline then holds the ratio of the two. */
  reference?: number
  /** Default: lower. */
  better?: 'lower' | 'higher'
  /** Default: none, for a deterministic metric. */
  tolerance?: Tolerance
  /** The worst `value` that meets the goal. */
  goal?: number | undefined
}

/** Where a baseline is stored. A file holds one for each set of options, since their results are not comparable. */
export interface BaselineLocation {
  file: string
  options: string
}

/** A metric beside its baseline. */
export interface Comparison extends Metric {
  baseline: number | undefined
  verdict: 'ok' | 'better' | 'WORSE' | 'no baseline'
  isGoalUnmet: boolean
}

const BaselineFile = z.record(z.string(), z.record(z.string(), z.number()))

/** Returns the location of a benchmark's committed baseline. */
export const baselineOf = (name: string, options = ''): BaselineLocation => ({
  file: join(import.meta.dirname, 'baselines', `${name}.json`),
  options: options || 'default',
})

const readBaselines = (file: string): z.infer<typeof BaselineFile> =>
  existsSync(file) ? BaselineFile.parse(JSON.parse(readFileSync(file, 'utf8'))) : {}

const round = (value: number): number => (Number.isInteger(value) ? value : Number(value.toPrecision(4)))
const storedValueOf = ({ value, reference = 1 }: Metric): number => round(value / reference)

/** Returns by how much `value` is worse than `other`. A failed measurement is worse than anything. */
const shortfallOf = ({ better }: Metric, value: number, other: number): number =>
  Number.isFinite(value) ? (better === 'higher' ? other - value : value - other) : Infinity

function verdictOf(metric: Metric, baseline: number | undefined): Comparison['verdict'] {
  if (baseline === undefined) return 'no baseline'
  const { tolerance = { absolute: 0 } } = metric
  const allowed = 'percent' in tolerance ? (Math.abs(baseline) * tolerance.percent) / 100 : tolerance.absolute
  const shortfall = shortfallOf(metric, storedValueOf(metric), baseline)
  if (shortfall > allowed) return 'WORSE'
  return shortfall < -allowed ? 'better' : 'ok'
}

/** Compares each metric with its baseline and its goal. Throws if the baseline's file is malformed. */
export function compareWithBaseline({ file, options }: BaselineLocation, metrics: readonly Metric[]): Comparison[] {
  const values = readBaselines(file)[options] ?? {}
  return metrics.map(metric => ({
    ...metric,
    baseline: values[metric.name],
    verdict: verdictOf(metric, values[metric.name]),
    isGoalUnmet: metric.goal !== undefined && shortfallOf(metric, metric.value, metric.goal) > 0,
  }))
}

/**
 * Stores the metrics as the baseline, except for failed measurements. A partial run leaves the baseline's other metrics
 * as they are, and a full run removes them.
 */
export function recordBaseline(
  { file, options }: BaselineLocation,
  metrics: readonly Metric[],
  { isPartial = false } = {},
): void {
  const baselines = readBaselines(file)
  const measured = metrics
    .map(metric => [metric.name, storedValueOf(metric)] as const)
    .filter(([, value]) => Number.isFinite(value))
  baselines[options] = { ...(isPartial && baselines[options]), ...Object.fromEntries(measured) }
  writeFileSync(file, `${JSON.stringify(baselines, null, 2)}\n`)
}

function rowOf(comparison: Comparison): string[] {
  const { name, value, reference, baseline, tolerance, verdict, better, goal, isGoalUnmet } = comparison
  return [
    name,
    String(round(value)),
    reference === undefined ? '' : String(storedValueOf(comparison)),
    String(baseline ?? ''),
    tolerance === undefined ? '' : 'percent' in tolerance ? `${tolerance.percent}%` : String(tolerance.absolute),
    verdict,
    goal === undefined ? '' : `at ${better === 'higher' ? 'least' : 'most'} ${goal}: ${isGoalUnmet ? 'UNMET' : 'met'}`,
  ]
}

/** Formats comparisons as a table and a summary, which names the options if only others have a baseline. */
export function formatComparisons({ file, options }: BaselineLocation, comparisons: readonly Comparison[]): string[] {
  const count = (wanted: Comparison['verdict']): number => comparisons.filter(it => it.verdict === wanted).length
  const recorded = Object.keys(readBaselines(file))
  const headings = ['metric', 'value', 'ratio', 'baseline', 'tolerance', 'verdict', 'goal']
  return [
    ...formatTable([headings, ...comparisons.map(rowOf)], [1, 2, 3, 4]),
    '',
    `Worse than the baseline: ${count('WORSE')}. Better: ${count('better')}. Without a baseline: ${count('no baseline')}.`,
    `Unmet goals: ${comparisons.filter(({ isGoalUnmet }) => isGoalUnmet).length}.`,
    ...(recorded.length === 0 || recorded.includes(options)
      ? []
      : [`This run has other options (${options}) than the baseline (${recorded.join('; ')}).`]),
  ]
}
