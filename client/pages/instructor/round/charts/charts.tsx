import { language } from '#language'
import { formattersFor } from '#shared/i18n/formatters.ts'
import { texts as all } from '#text/instructor-view'
import { subscribeToClusters } from '../../state/session.ts'
import type { ClusterProps } from '../../state/session.ts'
import { ChartCell, ErrorsChart, LatencyChart } from './clients.tsx'
import { LagChart, MissedHeartbeatsChart, QueueChart } from './nodes.tsx'

const texts = all.metrics
/** Extent of the axis on each side of zero. */
const SKEW_RANGE_S = 5
/** Clocks closer than this fraction of the axis share one label. */
const SKEW_GROUP_DISTANCE = 0.09

interface SkewGroup {
  label: string
  positions: number[]
}

/** Plots all clock offsets on one axis, with true time in the middle. */
function ClockSkewChart({ nodes, offsetsMs }: { nodes: readonly string[]; offsetsMs: readonly number[] }) {
  const spreadMs = Math.max(...offsetsMs) - Math.min(...offsetsMs)
  const markers = nodes
    .map((node, index) => ({
      node,
      position: 0.5 + Math.max(-1, Math.min(1, (offsetsMs[index] ?? 0) / 1_000 / SKEW_RANGE_S)) * 0.46,
    }))
    .toSorted((a, b) => a.position - b.position)
  const groups: SkewGroup[] = []
  for (const { node, position } of markers) {
    const last = groups.at(-1)
    if (last !== undefined && position - (last.positions.at(-1) ?? 0) < SKEW_GROUP_DISTANCE) {
      last.label += node
      last.positions.push(position)
    } else groups.push({ label: node, positions: [position] })
  }
  return (
    <ChartCell title={texts.skew} value={formattersFor(language).seconds(spreadMs, 'tenths')}>
      <div
        class="chart-skew"
        role="img"
        aria-label={texts.perNode({
          title: texts.skew,
          values: nodes
            .map((node, index) => `${node} ${formattersFor(language).seconds(offsetsMs[index] ?? 0, 'tenths')}`)
            .join(', '),
        })}
      >
        {groups.map(({ label, positions }) => (
          <b key={label} style={{ left: `${(((positions[0] ?? 0) + (positions.at(-1) ?? 0)) / 2) * 100}%` }}>
            {label}
          </b>
        ))}
        {markers.map(({ node, position }) => (
          <span key={node} style={{ left: `${position * 100}%` }} />
        ))}
        <i>−{SKEW_RANGE_S}</i>
        <i>0</i>
        <i>+{SKEW_RANGE_S}</i>
      </div>
    </ChartCell>
  )
}

/**
 * Charts the selected cluster's last five minutes: latency, errors by cause, replication lag, queue length, missed
 * heartbeats and clock skew. Redrawn twice a second.
 */
export function ClusterCharts({ session, cluster }: ClusterProps) {
  subscribeToClusters(session)
  const metrics = cluster.metrics()
  const nowMs = cluster.clock.at(performance.now())
  const { nodes } = cluster
  const faultTimesMs = cluster.observer.faults
    .map(({ startedMs }) => startedMs)
    .filter(timeMs => timeMs >= (metrics.timesMs[0] ?? 0))
  return (
    <section aria-label={texts.label}>
      <LatencyChart metrics={metrics} faultTimesMs={faultTimesMs} />
      <ErrorsChart metrics={metrics} />
      {metrics.replicationLag !== null && (
        <LagChart
          title={texts.behind({ unit: metrics.replicationLag.unit })}
          nodes={nodes}
          values={metrics.replicationLag.byNode}
        />
      )}
      <QueueChart metrics={metrics} nodes={nodes} faultTimesMs={faultTimesMs} />
      {metrics.missedHeartbeats !== null && <MissedHeartbeatsChart nodes={nodes} values={metrics.missedHeartbeats} />}
      <ClockSkewChart nodes={nodes} offsetsMs={nodes.map(node => cluster.observer.offsetMs(node, nowMs))} />
    </section>
  )
}
