import { metricGroups, formatMetricValue } from '#shared/review/report/metric-rows.ts'
import type { MetricRow } from '#shared/review/report/metric-rows.ts'
import type { MissionMetric, Report, RequestMetrics } from '#shared/review/report/report.ts'
import { capitalize } from '#shared/i18n/format.ts'
import { ObjectiveVerdict } from '../../components/verdict.tsx'
import { formatMetric, formatObjective } from '../../model/cluster/format-metric.ts'
import { texts } from '#text/report'
import { PERCENTILES } from '#shared/analysis/load.ts'
import { DescriptionList, TableBody, TableHead } from '../../components/index.ts'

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
  const rows = metrics.map(metric => [
    metric.title,
    metric.value === null ? <i class="quiet">{texts.none}</i> : <b>{formatMetric(metric, '')}</b>,
    formatObjective(metric) ?? <span class="quiet">{texts.noObjective}</span>,
    <ObjectiveVerdict objective={metric.objective} value={metric.value} showText />,
  ])
  return (
    <table class="report-table">
      <TableHead titles={[texts.metric, texts.value, texts.objective, texts.result]} />
      <TableBody rows={rows} />
    </table>
  )
}

export const metricRowsByKey = (reports: readonly Report[]): Map<string, MetricRow> =>
  new Map(metricGroups(reports).flatMap(({ lines }) => lines.map(row => [row.key, row])))

/** Markers closer than this share of the strip are merged, because their labels would overlap. */
const LABEL_GAP_SHARE = 0.07

/** Plots each response's latency as a tick, with markers at the percentiles. */
export function LatencyStrip({ clients: { sortedLatenciesMs, latencyMs } }: { clients: RequestMetrics }) {
  const maxMs = sortedLatenciesMs.at(-1) ?? 0
  if (maxMs === 0) return null
  const markers: { at: number; labels: string[]; ms: number }[] = []
  for (const percent of PERCENTILES) {
    const ms = latencyMs[`${percent}`] ?? 0
    const at = ms / maxMs
    const last = markers.at(-1)
    if (last !== undefined && at - last.at < LABEL_GAP_SHARE) last.labels.push(`p${percent}`)
    else markers.push({ at, labels: [`p${percent}`], ms })
  }
  const markerTexts = markers.map(
    ({ labels, ms }) => `${labels.join(', ')}: ${formatMetricValue({ value: ms, unit: 'ms' }) ?? ''}`,
  )
  return (
    <figure class="report-strip">
      <figcaption>
        {texts.strip} <span class="quiet">{texts.stripNote}</span>
      </figcaption>
      <div role="img" aria-label={`${texts.strip} ${markerTexts.join('; ')}`}>
        {sortedLatenciesMs.map((ms, at) => (
          <i key={at} style={{ left: `${(ms / maxMs) * 100}%` }} />
        ))}
        {markers.map(({ at }, n) => (
          <span key={n} class={at > 0.8 ? 'is-late' : ''} style={{ left: `${at * 100}%` }}>
            {markerTexts[n]}
          </span>
        ))}
      </div>
    </figure>
  )
}
