import { ERROR_CAUSES } from '#shared/analysis/load.ts'
import type { ClusterSeen } from '../../../../model/cluster/cockpit.ts'
import { texts as all } from '../../../../texts/cockpit.ts'
import { followTime } from '../../state/session.ts'
import type { Session } from '../../state/session.ts'
import { Errors, Latency, Line, percents } from './clients.tsx'
import { Behind, Missed, Queue } from './nodes.tsx'
import { Skew } from './skew.tsx'

const texts = all.metrics

/**
 * Charts the selected cluster's last five minutes: latency, errors by cause, replication lag, queue length, missed
 * heartbeats and clock skew. Redrawn twice a second. On narrow screens, one shared legend replaces the individual ones.
 */
export function Charts({ session, cluster }: { session: Session; cluster: ClusterSeen }) {
  followTime(session)
  const metrics = cluster.metrics()
  const nowMs = cluster.clock.at(performance.now())
  const { nodes } = cluster
  const marks = cluster.above.faults.map(({ startedMs }) => startedMs).filter(at => at >= (metrics.timesMs[0] ?? 0))
  return (
    <>
      <section class="charts" aria-label={texts.label}>
        {cluster.hasClients && (
          <>
            <Latency metrics={metrics} marks={marks} />
            <Errors metrics={metrics} />
          </>
        )}
        {metrics.replicationLag !== null && (
          <Behind
            title={texts.behind(metrics.replicationLag.unit)}
            nodes={nodes}
            values={metrics.replicationLag.byNode}
          />
        )}
        {cluster.hasClients && <Queue metrics={metrics} nodes={nodes} marks={marks} />}
        {metrics.missedHeartbeats !== null && <Missed nodes={nodes} values={metrics.missedHeartbeats} />}
        <Skew nodes={nodes} offsetsMs={nodes.map(node => cluster.above.offsetMs(node, nowMs))} />
      </section>
      {cluster.hasClients && (
        <p class="charts-key" aria-hidden="true">
          {percents.map(percent => (
            <span key={percent}>
              <Line percent={percent} />p{percent.replace('.', '')}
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
