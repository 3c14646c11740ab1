import { formatMetricValue } from '#shared/report/lines.ts'
import type { RequestMetrics } from '#shared/report/report.ts'
import { PERCENTILES } from '#shared/analysis/load.ts'
import { texts } from '../../texts/report.ts'

/** Markers closer than this share of the strip are merged, because their labels would overlap. */
const ROOM = 0.07

/** Plots each response's latency as a tick, with markers at the percentiles. */
export function LatencyStrip({ clients: { sortedLatenciesMs: tookMs, latencyMs } }: { clients: RequestMetrics }) {
  const maxMs = tookMs.at(-1) ?? 0
  if (maxMs === 0) return null
  const marks: { at: number; labels: string[]; ms: number }[] = []
  for (const percent of PERCENTILES) {
    const ms = latencyMs[`${percent}`] ?? 0
    const at = ms / maxMs
    const last = marks.at(-1)
    if (last !== undefined && at - last.at < ROOM) last.labels.push(`p${percent}`)
    else marks.push({ at, labels: [`p${percent}`], ms })
  }
  const markerTexts = marks.map(
    ({ labels, ms }) => `${labels.join(', ')}: ${formatMetricValue({ value: ms, unit: 'ms' }) ?? ''}`,
  )
  return (
    <figure class="report-strip">
      <figcaption>
        {texts.strip} <span class="quiet">{texts.stripNote}</span>
      </figcaption>
      <div role="img" aria-label={`${texts.strip} ${markerTexts.join('; ')}`}>
        {tookMs.map((ms, at) => (
          <i key={at} style={{ left: `${(ms / maxMs) * 100}%` }} />
        ))}
        {marks.map(({ at }, n) => (
          <span key={n} class={at > 0.8 ? 'is-late' : ''} style={{ left: `${at * 100}%` }}>
            {markerTexts[n]}
          </span>
        ))}
      </div>
    </figure>
  )
}
