import { ERROR_CAUSES } from '../analysis/load.ts'
import { inTimeShare } from '../analysis/score.ts'
import type { ClusterFigures, Report, RequestFigures, Spread } from './report.ts'
import { latenciesOf } from './watch.ts'

/** The combined metrics of one or more clusters. */
export type ClassFigures = Omit<ClusterFigures, 'score'>

const sum = (values: readonly number[]): number => values.reduce((total, one) => total + one, 0)
const known = <T>(values: readonly (T | null)[]): T[] => values.filter((one): one is T => one !== null)

/**
 * Combines the metrics of at least one report. Percentiles are taken over all replies. Shares and means are weighted by
 * each cluster's node time.
 */
export function classOf(reports: readonly Report[]): ClassFigures {
  const timed = reports.map(({ figures, nodes, endMs }) => ({ figures, weight: nodes.length * endMs, endMs }))
  const allMs = sum(timed.map(({ weight }) => weight))
  const mean = (of: (figures: ClusterFigures) => number): number =>
    allMs === 0 ? 0 : sum(timed.map(({ figures, weight }) => of(figures) * weight)) / allMs
  const spread = (of: (figures: ClusterFigures) => Spread | null): Spread => ({
    most: Math.max(0, ...timed.map(({ figures }) => of(figures)?.most ?? 0)),
    mean: mean(figures => of(figures)?.mean ?? 0),
  })
  const degraded = reports.flatMap(({ figures }) => figures.earned.degraded ?? [])
  const beats = known(reports.map(({ figures }) => figures.missedBeats))
  const behind = reports.find(({ figures }) => figures.behind !== null)?.figures.behind ?? null
  const led = timed.filter(({ figures }) => figures.leaderless !== null)
  const ledMs = sum(led.map(({ endMs }) => endMs))
  const noneMs = sum(led.map(({ figures }) => figures.leaderless?.ms ?? 0))
  return {
    clients: together(known(reports.map(({ figures }) => figures.clients))),
    earned: {
      right: sum(reports.map(({ figures }) => figures.earned.right)),
      wrong: sum(reports.map(({ figures }) => figures.earned.wrong)),
      wrongCosts: reports[0]?.figures.earned.wrongCosts ?? 0,
      ...(degraded.length === 0 ? {} : { degraded: sum(degraded) }),
      forfeited: sum(reports.map(({ figures }) => figures.earned.forfeited)),
      total: sum(reports.map(({ figures }) => figures.earned.total)),
      seats: reports.length === 1 ? (reports[0]?.figures.earned.seats ?? []) : [],
    },
    errors: Object.fromEntries(
      ERROR_CAUSES.map(cause => [cause, sum(reports.map(({ figures }) => figures.errors[cause]))]),
    ) as ClusterFigures['errors'],
    upShare: mean(({ upShare }) => upShare),
    runningShare: mean(({ runningShare }) => runningShare),
    leaderless: led.length === 0 ? null : { ms: noneMs, share: ledMs === 0 ? 0 : noneMs / ledMs },
    behind: behind === null ? null : { ...spread(figures => figures.behind), unit: behind.unit },
    queue: spread(({ queue }) => queue),
    missedBeats: beats.length === 0 ? null : Math.max(...beats),
    skewMs: Math.max(0, ...reports.map(({ figures }) => figures.skewMs)),
  }
}

function together(all: readonly RequestFigures[]): RequestFigures | null {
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
