import { byErrorCause } from '../../analysis/load.ts'
import { sumBy } from '../../util/arithmetic.ts'
import type { ClusterMetrics, Report, RequestMetrics, MaxAndMean } from './report.ts'
import { latenciesOf } from './watch.ts'

const nonNull = <T>(values: readonly (T | null)[]): T[] => values.filter((item): item is T => item !== null)

/**
 * Combines the metrics of at least one report. Percentiles are taken over all replies. Shares and means are weighted by
 * each cluster's node time.
 */
export function aggregateMetrics(reports: readonly Report[]): ClusterMetrics {
  const weighted = reports.map(({ metrics, nodes, endMs }) => ({ metrics, weight: nodes.length * endMs, endMs }))
  const allMs = sumBy(weighted, ({ weight }) => weight)
  const mean = (select: (metrics: ClusterMetrics) => number): number =>
    allMs === 0 ? 0 : sumBy(weighted, ({ metrics, weight }) => select(metrics) * weight) / allMs
  const spread = (select: (metrics: ClusterMetrics) => MaxAndMean | null): MaxAndMean => ({
    max: Math.max(0, ...weighted.map(({ metrics }) => select(metrics)?.max ?? 0)),
    mean: mean(metrics => select(metrics)?.mean ?? 0),
  })
  const missedHeartbeatCounts = nonNull(reports.map(({ metrics }) => metrics.missedHeartbeats))
  const behind = reports.find(({ metrics }) => metrics.replicationLag !== null)?.metrics.replicationLag ?? null
  const withLeaders = weighted.filter(({ metrics }) => metrics.leaderless !== null)
  const totalMs = sumBy(withLeaders, ({ endMs }) => endMs)
  const leaderlessMs = sumBy(withLeaders, ({ metrics }) => metrics.leaderless?.ms ?? 0)
  return {
    clients: mergeRequestMetrics(nonNull(reports.map(({ metrics }) => metrics.clients))),
    errors: byErrorCause(cause => sumBy(reports, ({ metrics }) => metrics.errors[cause])),
    upShare: mean(({ upShare }) => upShare),
    runningShare: mean(({ runningShare }) => runningShare),
    leaderless:
      withLeaders.length === 0 ? null : { ms: leaderlessMs, share: totalMs === 0 ? 0 : leaderlessMs / totalMs },
    replicationLag: behind === null ? null : { ...spread(metrics => metrics.replicationLag), unit: behind.unit },
    queue: spread(({ queue }) => queue),
    missedHeartbeats: missedHeartbeatCounts.length === 0 ? null : Math.max(...missedHeartbeatCounts),
    skewMs: Math.max(0, ...reports.map(({ metrics }) => metrics.skewMs)),
  }
}

function mergeRequestMetrics(all: readonly RequestMetrics[]): RequestMetrics | null {
  if (all.length === 0) return null
  const sortedLatenciesMs = all.flatMap(item => item.sortedLatenciesMs).toSorted((a, b) => a - b)
  const answered = sortedLatenciesMs.length
  const total = (key: 'asked' | 'refused' | 'ended' | 'open' | 'overdue'): number => sumBy(all, item => item[key])
  return {
    asked: total('asked'),
    answered,
    refused: total('refused'),
    ended: total('ended'),
    open: total('open'),
    overdue: total('overdue'),
    latencyMs: latenciesOf(sortedLatenciesMs),
    sortedLatenciesMs,
  }
}
