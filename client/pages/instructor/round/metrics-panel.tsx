import { formatSafety } from '#shared/describe/results.ts'
import { texts as resultText } from '#text/results'
import { ObjectiveVerdict } from '../../../components/index.ts'
import { formatMetric, formatObjective } from '../../../model/cluster/format-metric.ts'
import { describeShortfall, Stars } from '../../../components/stars.tsx'
import { texts as all } from '#text/instructor-view'
import { subscribeToClusters } from '../state/session.ts'
import type { ClusterProps } from '../state/session.ts'

const texts = all.metrics

/** Shows the selected cluster's result and metrics. */
export function MetricValues({ session, cluster }: ClusterProps) {
  subscribeToClusters(session)
  const { result } = cluster
  const resultRows = [
    { label: texts.result, value: <Stars stars={result.stars} />, note: describeShortfall(result) },
    { label: resultText.availabilityLabel, value: resultText.availability(result.availability) },
    { label: resultText.safetyLabel, value: formatSafety(result.safety) },
  ]
  return (
    <dl class="metric-list">
      {resultRows.map(({ label, value, note }) => (
        <div key={label} title={note}>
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
