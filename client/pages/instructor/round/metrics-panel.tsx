import type { ComponentChildren } from 'preact'
import { useState } from 'preact/hooks'
import { ObjectiveVerdict } from '../../../components/index.ts'
import type { ObservedCluster } from '../../../model/cluster/instructor-model.ts'
import { formatMetric, formatObjective } from '../../../model/cluster/format-metric.ts'
import { formatSafety } from '../../../model/cluster/format-status.ts'
import { texts as all } from '../../../texts/instructor-view.ts'
import { ClusterCharts } from './charts/charts.tsx'
import { FaultTimeline } from '../faults/timeline.tsx'
import { SessionStrip } from '../session/strip.tsx'
import { subscribeToFacts, subscribeToTicks } from '../state/session.ts'
import type { SessionProps, InstructorSession } from '../state/session.ts'

const texts = all.metrics

/** Shows the selected cluster's metrics and charts, the steps of the session plan, and the fault timeline. */
export function MetricsPanel({ session, lobby, cluster }: SessionProps & { cluster: ObservedCluster }) {
  // A short window has room for either the values or the charts.
  const [showsCharts, setShowsCharts] = useState(false)
  return (
    <div class={showsCharts ? 'metrics is-curves' : 'metrics'}>
      <button
        type="button"
        class="metrics-turn"
        aria-pressed={showsCharts}
        onClick={() => setShowsCharts(!showsCharts)}
      >
        {showsCharts ? texts.numbers : texts.curves}
      </button>
      <MetricValues session={session} cluster={cluster} />
      <ClusterCharts session={session} cluster={cluster} />
      <SessionStrip session={session} lobby={lobby} />
      <FaultTimeline session={session} lobby={lobby} cluster={cluster} />
    </div>
  )
}

function MetricValues({ session, cluster }: { session: InstructorSession; cluster: ObservedCluster }) {
  subscribeToTicks(session)
  subscribeToFacts(session)
  const score = cluster.score()
  const rows: { label: string; value: string; note: string | null; verdict?: ComponentChildren }[] = [
    {
      label: texts.safety,
      value: formatSafety(score.safety),
      note: score.violations === 0 ? null : texts.broken(score.violations),
    },
    ...(!cluster.hasClients
      ? []
      : [
          {
            label: texts.inTime,
            value: score.onTimePercent === null ? all.none : `${score.onTimePercent}%`,
            note: texts.of(score.served, score.served + score.missed),
          },
        ]),
    ...cluster.missionMetrics(cluster.clock.at(performance.now())).map(metric => ({
      label: metric.title,
      value: formatMetric(metric, all.none),
      note: formatObjective(metric),
      verdict: <ObjectiveVerdict objective={metric.objective} value={metric.value} missedOnly />,
    })),
  ]
  return (
    <dl class="metric-list">
      {rows.map(({ label, value, note, verdict }) => (
        <div key={label} title={note === null ? label : `${label}: ${note}`}>
          <dt>{label}</dt>
          <dd>
            <b class={value === all.none || value === formatSafety(null) ? 'metric-none' : undefined}>{value}</b>{' '}
            {verdict}
          </dd>
        </div>
      ))}
    </dl>
  )
}
