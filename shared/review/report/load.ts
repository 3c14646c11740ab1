import { usesHeartbeats, replicationLag, foldLoad, createLoadState, byErrorCause } from '../../analysis/load.ts'
import type { MeasuredMission } from '../../analysis/load.ts'
import type { NodeId, SimMs } from '../../sim/model/types.ts'
import { sumBy } from '../../util/arithmetic.ts'
import type { ClusterMetrics, SeatReport, MaxAndMean } from './report.ts'
import { TimeWeightedGauge } from './watch.ts'
import type { ReportPartWatcher } from './watch.ts'

interface LoadMetrics {
  cluster: Pick<ClusterMetrics, 'errors' | 'queue' | 'replicationLag' | 'missedHeartbeats'>
  byNode: { [node: NodeId]: Pick<SeatReport, 'queue' | 'replicationLag' | 'missedHeartbeats'> }
}

/**
 * Measures queue depths, replication lag, missed heartbeats and error causes over a whole round, with the same
 * definitions as the instructor view.
 */
export function watchLoad(nodes: readonly NodeId[], mission: MeasuredMission): ReportPartWatcher<LoadMetrics> {
  const load = createLoadState(nodes)
  const { replicationProgress } = mission.scoring
  const errors = byErrorCause(() => 0)
  const hasHeartbeats = usesHeartbeats(mission)
  const trackers = nodes.map(node => ({
    node,
    queue: new TimeWeightedGauge(),
    lag: new TimeWeightedGauge(),
    missed: 0,
  }))
  /** Returns the overall maximum and mean of several gauges. */
  function combine(name: 'queue' | 'lag', endMs: SimMs): MaxAndMean {
    const gauges = trackers.map(tracker => tracker[name])
    const area = sumBy(gauges, gauge => gauge.areaUntil(endMs))
    return { max: Math.max(...gauges.map(({ max }) => max)), mean: endMs === 0 ? 0 : area / (gauges.length * endMs) }
  }
  return {
    onFact(fact) {
      const error = foldLoad(load, fact, mission, Infinity)
      if (error !== null) errors[error]++
      const lags = replicationProgress !== undefined && fact.kind === 'stored' ? replicationLag(load, nodes) : null
      for (const tracker of trackers) {
        tracker.queue.set(load.queueDepth[tracker.node] ?? 0, fact.atMs)
        if (lags !== null) tracker.lag.set(lags[tracker.node] ?? 0, fact.atMs)
        tracker.missed = Math.max(tracker.missed, load.missedHeartbeats[tracker.node] ?? 0)
      }
    },
    result: endMs => ({
      cluster: {
        errors,
        queue: combine('queue', endMs),
        missedHeartbeats: hasHeartbeats ? Math.max(...trackers.map(({ missed }) => missed)) : null,
        replicationLag:
          replicationProgress === undefined ? null : { ...combine('lag', endMs), unit: replicationProgress.unit },
      },
      byNode: Object.fromEntries(
        trackers.map(({ node, queue, lag, missed }) => [
          node,
          {
            queue: queue.maxAndMean(endMs),
            replicationLag: replicationProgress === undefined ? null : lag.maxAndMean(endMs),
            missedHeartbeats: hasHeartbeats ? missed : null,
          },
        ]),
      ),
    }),
  }
}
