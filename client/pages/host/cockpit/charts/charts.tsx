import { ERROR_CAUSES } from '#shared/analysis/load.ts'
import type { ObservedCluster } from '../../../../model/cluster/cockpit.ts'
import { texts as all } from '../../../../texts/cockpit.ts'
import { subscribeToTicks } from '../../state/session.ts'
import type { InstructorSession } from '../../state/session.ts'
import { ErrorsChart, LatencyChart, LegendLine, PERCENTILES } from './clients.tsx'
import { LagChart, MissedHeartbeatsChart, QueueChart } from './nodes.tsx'
import { ClockSkewChart } from './skew.tsx'

const texts = all.metrics

/**
 * Charts the selected cluster's last five minutes: latency, errors by cause, replication lag, queue length, missed
 * heartbeats and clock skew. Redrawn twice a second. On narrow screens, one shared legend replaces the individual ones.
 */
export function Charts({ session, cluster }: { session: InstructorSession; cluster: ObservedCluster }) {
  subscribeToTicks(session)
  const metrics = cluster.metrics()
  const nowMs = cluster.clock.at(performance.now())
  const { nodes } = cluster
  const faultTimesMs = cluster.observer.faults
    .map(({ startedMs }) => startedMs)
    .filter(timeMs => timeMs >= (metrics.timesMs[0] ?? 0))
  return (
    <>
      <section class="charts" aria-label={texts.label}>
        {cluster.hasClients && (
          <>
            <LatencyChart metrics={metrics} faultTimesMs={faultTimesMs} />
            <ErrorsChart metrics={metrics} />
          </>
        )}
        {metrics.replicationLag !== null && (
          <LagChart
            title={texts.behind(metrics.replicationLag.unit)}
            nodes={nodes}
            values={metrics.replicationLag.byNode}
          />
        )}
        {cluster.hasClients && <QueueChart metrics={metrics} nodes={nodes} faultTimesMs={faultTimesMs} />}
        {metrics.missedHeartbeats !== null && <MissedHeartbeatsChart nodes={nodes} values={metrics.missedHeartbeats} />}
        <ClockSkewChart nodes={nodes} offsetsMs={nodes.map(node => cluster.observer.offsetMs(node, nowMs))} />
      </section>
      {cluster.hasClients && (
        <p class="charts-key" aria-hidden="true">
          {PERCENTILES.map(percent => (
            <span key={percent}>
              <LegendLine percentile={percent} />p{percent.replace('.', '')}
            </span>
          ))}
          <span>
            <i class="key-fault" />
            {texts.faultBegan}
          </span>
          {ERROR_CAUSES.map(cause => (
            <span key={cause} class={`key-${cause}`}>
              <i />
              {texts.causes[cause]}
            </span>
          ))}
        </p>
      )}
    </>
  )
}
