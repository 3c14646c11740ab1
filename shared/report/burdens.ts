import { beats, behindBy, ERROR_CAUSES, foldLoad, newLoad } from '../analysis/load.ts'
import type { ErrorCause, Measured } from '../analysis/load.ts'
import type { NodeId } from '../sim/model/types.ts'
import type { ClusterMetrics, SeatReport } from './report.ts'
import { OverTime, spreadOf } from './watch.ts'
import type { Watch } from './watch.ts'

interface Burdens {
  all: Pick<ClusterMetrics, 'errors' | 'queue' | 'behind' | 'missedBeats'>
  at: { [node: NodeId]: Pick<SeatReport, 'queue' | 'behind' | 'missedBeats'> }
}

/**
 * Measures queue depths, replication lag, missed heartbeats and error causes over a whole round, with the same
 * definitions as the instructor view.
 */
export function watchBurdens(nodes: readonly NodeId[], mission: Measured): Watch<Burdens> {
  const load = newLoad(nodes)
  const { behind } = mission
  const errors: { [C in ErrorCause]: number } = Object.fromEntries(ERROR_CAUSES.map(cause => [cause, 0])) as {
    [C in ErrorCause]: number
  }
  const areMissed = beats(mission)
  const seen = nodes.map(node => ({ node, queue: new OverTime(), lag: new OverTime(), missed: 0 }))
  return {
    take(fact) {
      const error = foldLoad(load, fact, mission, Infinity)
      if (error !== null) errors[error]++
      const lags = behind !== undefined && fact.kind === 'stored' ? behindBy(load, nodes) : null
      for (const one of seen) {
        one.queue.set(load.queue[one.node] ?? 0, fact.atMs)
        if (lags !== null) one.lag.set(lags[one.node] ?? 0, fact.atMs)
        one.missed = Math.max(one.missed, load.missed[one.node] ?? 0)
      }
    },
    result: endMs => ({
      all: {
        errors,
        queue: spreadOf(
          seen.map(({ queue }) => queue),
          endMs,
        ),
        missedBeats: areMissed ? Math.max(...seen.map(({ missed }) => missed)) : null,
        behind:
          behind === undefined
            ? null
            : {
                ...spreadOf(
                  seen.map(({ lag }) => lag),
                  endMs,
                ),
                unit: behind.unit,
              },
      },
      at: Object.fromEntries(
        seen.map(({ node, queue, lag, missed }) => [
          node,
          {
            queue: queue.spread(endMs),
            behind: behind === undefined ? null : lag.spread(endMs),
            missedBeats: areMissed ? missed : null,
          },
        ]),
      ),
    }),
  }
}
