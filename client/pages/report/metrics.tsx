import { metricGroups, formatMetricValue } from '#shared/review/report/metric-rows.ts'
import type { MetricRow } from '#shared/review/report/metric-rows.ts'
import type { MissionMetric, Report } from '#shared/review/report/report.ts'
import { capitalize } from '#shared/i18n/format.ts'
import { ObjectiveVerdict } from '../../components/verdict.tsx'
import { formatMetric, formatObjective } from '../../model/cluster/format-metric.ts'
import { texts } from '#text/report'
import { DescriptionList, TableHead } from '../../components/index.ts'

/** Lists metrics with their values, or the reason why a value is missing. */
export function MetricList({ rows }: { rows: readonly MetricRow[] }) {
  const renderValue = (row: MetricRow) =>
    row.value === null ? <i class="quiet">{row.missingReason}</i> : <b>{formatMetricValue(row)}</b>
  return <DescriptionList class="report-lines" items={rows.map(row => [row.label, renderValue(row)])} />
}

/** Shows all metrics of one or more clusters, with a card per group. */
export function MetricCards({ reports }: { reports: readonly Report[] }) {
  return (
    <div class="report-cards">
      {metricGroups(reports).map(({ key, title, lines: rows }) => {
        // If all values are missing for the same reason, show it once.
        const [why] = rows.map(row => row.missingReason)
        const hasSameReason = why !== null && why !== undefined && rows.every(row => row.missingReason === why)
        return (
          <section key={key} class="report-card">
            <h3>{title}</h3>
            {hasSameReason ? <p class="quiet">{capitalize(why)}.</p> : <MetricList rows={rows} />}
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
      <TableHead titles={[texts.metric, texts.value, texts.objective, texts.result]} />
      <tbody>
        {metrics.map(metric => (
          <tr key={metric.id}>
            <th scope="row">{metric.title}</th>
            <td>{metric.value === null ? <i class="quiet">{texts.none}</i> : <b>{formatMetric(metric, '')}</b>}</td>
            <td>{formatObjective(metric) ?? <span class="quiet">{texts.noObjective}</span>}</td>
            <td>
              <ObjectiveVerdict objective={metric.objective} value={metric.value} showText />
            </td>
          </tr>
        ))}
      </tbody>
    </table>
  )
}

export const metricRowsByKey = (reports: readonly Report[]): Map<string, MetricRow> =>
  new Map(metricGroups(reports).flatMap(({ lines }) => lines.map(row => [row.key, row])))
