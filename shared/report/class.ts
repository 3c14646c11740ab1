import { ERROR_CAUSES } from '../analysis/load.ts'
import { inTimeShare } from '../analysis/score.ts'
import type { ClusterMetrics, Report, RequestMetrics, Spread } from './report.ts'
import { latenciesOf } from './watch.ts'

/** The combined metrics of one or more clusters. */
export type ClassMetrics = Omit<ClusterMetrics, 'score'>

const sum = (values: readonly number[]): number => values.reduce((total, one) => total + one, 0)
const known = <T>(values: readonly (T | null)[]): T[] => values.filter((one): one is T => one !== null)

/**
 * Combines the metrics of at least one report. Percentiles are taken over all replies. Shares and means are weighted by
 * each cluster's node time.
 */
export function classOf(reports: readonly Report[]): ClassMetrics {
  const timed = reports.map(({ metrics, nodes, endMs }) => ({ metrics, weight: nodes.length * endMs, endMs }))
  const allMs = sum(timed.map(({ weight }) => weight))
  const mean = (of: (metrics: ClusterMetrics) => number): number =>
    allMs === 0 ? 0 : sum(timed.map(({ metrics, weight }) => of(metrics) * weight)) / allMs
  const spread = (of: (metrics: ClusterMetrics) => Spread | null): Spread => ({
    max: Math.max(0, ...timed.map(({ metrics }) => of(metrics)?.max ?? 0)),
    mean: mean(metrics => of(metrics)?.mean ?? 0),
  })
  const degraded = reports.flatMap(({ metrics }) => metrics.earned.degraded ?? [])
  const beats = known(reports.map(({ metrics }) => metrics.missedBeats))
  const behind = reports.find(({ metrics }) => metrics.behind !== null)?.metrics.behind ?? null
  const led = timed.filter(({ metrics }) => metrics.leaderless !== null)
  const ledMs = sum(led.map(({ endMs }) => endMs))
  const noneMs = sum(led.map(({ metrics }) => metrics.leaderless?.ms ?? 0))
  return {
    clients: together(known(reports.map(({ metrics }) => metrics.clients))),
    earned: {
      right: sum(reports.map(({ metrics }) => metrics.earned.right)),
      wrong: sum(reports.map(({ metrics }) => metrics.earned.wrong)),
      wrongCosts: reports[0]?.metrics.earned.wrongCosts ?? 0,
      ...(degraded.length === 0 ? {} : { degraded: sum(degraded) }),
      forfeited: sum(reports.map(({ metrics }) => metrics.earned.forfeited)),
      total: sum(reports.map(({ metrics }) => metrics.earned.total)),
      seats: reports.length === 1 ? (reports[0]?.metrics.earned.seats ?? []) : [],
    },
    errors: Object.fromEntries(
      ERROR_CAUSES.map(cause => [cause, sum(reports.map(({ metrics }) => metrics.errors[cause]))]),
    ) as ClusterMetrics['errors'],
    upShare: mean(({ upShare }) => upShare),
    runningShare: mean(({ runningShare }) => runningShare),
    leaderless: led.length === 0 ? null : { ms: noneMs, share: ledMs === 0 ? 0 : noneMs / ledMs },
    behind: behind === null ? null : { ...spread(metrics => metrics.behind), unit: behind.unit },
    queue: spread(({ queue }) => queue),
    missedBeats: beats.length === 0 ? null : Math.max(...beats),
    skewMs: Math.max(0, ...reports.map(({ metrics }) => metrics.skewMs)),
  }
}

function together(all: readonly RequestMetrics[]): RequestMetrics | null {
  if (all.length === 0) return null
  const tookMs = all.flatMap(one => one.tookMs).toSorted((a, b) => a - b)
  const answered = tookMs.length
  const total = (key: 'asked' | 'refused' | 'missed' | 'excused' | 'open'): number => sum(all.map(one => one[key]))
  const missed = total('missed')
  return {
    asked: total('asked'),
    answered,
    refused: total('refused'),
    missed,
    excused: total('excused'),
    open: total('open'),
    inTimeShare: inTimeShare(answered, missed),
    latencyMs: latenciesOf(tookMs),
    tookMs,
  }
}
