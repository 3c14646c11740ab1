import { metricGroups, formatMetricValue } from '#shared/report/lines.ts'
import type { MetricRow } from '#shared/report/lines.ts'
import type { MissionMetric, Report } from '#shared/report/report.ts'
import { capitalize } from '#shared/i18n/format.ts'
import { Verdict } from '../../components/verdict.tsx'
import { formatMetric, objectiveText } from '../../model/cluster/figure-words.ts'
import { reportText } from '../../localized/report-words.ts'
import { texts } from '../../texts/report.ts'

/** Lists metrics with their values, or the reason why a value is missing. */
export function Lines({ lines }: { lines: readonly MetricRow[] }) {
  return (
    <dl class="report-lines">
      {lines.map(line => (
        <div key={line.key}>
          <dt>{line.label}</dt>
          <dd>{line.value === null ? <i class="quiet">{line.missingReason}</i> : <b>{formatMetricValue(line)}</b>}</dd>
        </div>
      ))}
    </dl>
  )
}

/** Shows all metrics of one or more clusters, with a card per group. */
export function MetricCards({ reports }: { reports: readonly Report[] }) {
  return (
    <div class="report-cards">
      {metricGroups(reports, reportText).map(({ key, title, lines }) => {
        // If all values are missing for the same reason, show it once.
        const [why] = lines.map(line => line.missingReason)
        const same = why !== null && why !== undefined && lines.every(line => line.missingReason === why)
        return (
          <section key={key} class="report-card">
            <h3>{title}</h3>
            {same ? <p class="quiet">{capitalize(why)}.</p> : <Lines lines={lines} />}
          </section>
        )
      })}
    </div>
  )
}

/** Shows the mission's metrics and whether they meet their objectives. */
export function MissionMetrics({ metrics }: { metrics: readonly MissionMetric[] }) {
  return (
    <table class="report-table">
      <thead>
        <tr>
          {[texts.metric, texts.value, texts.objective, texts.result].map(title => (
            <th scope="col" key={title}>
              {title}
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        {metrics.map(metric => (
          <tr key={metric.id}>
            <th scope="row">{metric.title}</th>
            <td>{metric.value === null ? <i class="quiet">{texts.none}</i> : <b>{formatMetric(metric, '')}</b>}</td>
            <td>{objectiveText(metric) ?? <span class="quiet">{texts.noObjective}</span>}</td>
            <td>
              <Verdict objective={metric.objective} value={metric.value} showText />
            </td>
          </tr>
        ))}
      </tbody>
    </table>
  )
}
