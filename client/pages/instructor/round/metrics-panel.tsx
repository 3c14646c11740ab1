import { useState } from 'preact/hooks'
import { ObjectiveVerdict } from '../../../components/index.ts'
import type { ObservedCluster } from '../../../model/cluster/instructor-model.ts'
import { formatMetric, formatObjective } from '../../../model/cluster/format-metric.ts'
import { describeShortfall, Stars } from '../../../components/stars.tsx'
import { resultText } from '../../../localized/result-text.ts'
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
  const { result } = cluster
  const resultRows = [
    { label: texts.result, value: <Stars stars={result.stars} />, note: describeShortfall(result) },
    { label: resultText.availabilityLabel, value: resultText.availability(result.availability) },
    { label: resultText.safetyLabel, value: resultText.safety(result.safety) },
  ]
  return (
    <dl class="metric-list">
      {resultRows.map(({ label, value, note }) => (
        <div key={label} class="is-result" title={note}>
          <dt>{label}</dt>
          <dd>
            <b>{value}</b>
          </dd>
        </div>
      ))}
      {cluster.missionMetrics(cluster.clock.at(performance.now())).map(metric => {
        const objective = formatObjective(metric)
        return (
          <div key={metric.id} title={objective === null ? metric.title : `${metric.title}: ${objective}`}>
            <dt>{metric.title}</dt>
            <dd>
              <b class={metric.value === null ? 'metric-none' : undefined}>{formatMetric(metric, all.none)}</b>{' '}
              <ObjectiveVerdict objective={metric.objective} value={metric.value} missedOnly />
            </dd>
          </div>
        )
      })}
    </dl>
  )
}
