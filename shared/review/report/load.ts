import { usesHeartbeats, replicationLag, ERROR_CAUSES, foldLoad, createLoadState } from '../../analysis/load.ts'
import type { ErrorCause, MeasuredMission } from '../../analysis/load.ts'
import type { NodeId } from '../../sim/model/types.ts'
import type { ClusterMetrics, SeatReport } from './report.ts'
import { TimeWeightedGauge, combineGauges } from './watch.ts'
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
  const {
    scoring: { replicationProgress },
  } = mission
  const errors: { [C in ErrorCause]: number } = Object.fromEntries(ERROR_CAUSES.map(cause => [cause, 0])) as {
    [C in ErrorCause]: number
  }
  const hasHeartbeats = usesHeartbeats(mission)
  const trackers = nodes.map(node => ({
    node,
    queue: new TimeWeightedGauge(),
    lag: new TimeWeightedGauge(),
    missed: 0,
  }))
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
        queue: combineGauges(
          trackers.map(({ queue }) => queue),
          endMs,
        ),
        missedHeartbeats: hasHeartbeats ? Math.max(...trackers.map(({ missed }) => missed)) : null,
        replicationLag:
          replicationProgress === undefined
            ? null
            : {
                ...combineGauges(
                  trackers.map(({ lag }) => lag),
                  endMs,
                ),
                unit: replicationProgress.unit,
              },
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
