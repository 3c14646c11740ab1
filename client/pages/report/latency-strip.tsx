import { formatMetricValue } from '#shared/review/report/metric-rows.ts'
import type { RequestMetrics } from '#shared/review/report/report.ts'
import { PERCENTILES } from '#shared/analysis/load.ts'
import { texts } from '#text/report'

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
