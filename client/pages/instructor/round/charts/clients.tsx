import type { ComponentChildren } from 'preact'
import { ERROR_CAUSES } from '#shared/analysis/load.ts'
import type { ErrorCause } from '#shared/analysis/load.ts'
import type { LoadTimeSeries } from '#shared/analysis/metrics.ts'
import { Chart } from '../../../../components/timeline/chart.tsx'
import { language } from '#language'
import { formattersFor } from '#shared/i18n/formatters.ts'
import { texts as all } from '#text/instructor-view'
import { theme } from '../../../../model/theme.ts'

const texts = all.metrics
const LATENCY_LINES = [
  { percentile: 100, label: texts.slowest, bold: false, dash: [3, 2] },
  { percentile: 50, label: texts.median, bold: true, dash: [] },
]
/** Height of the error chart, in SVG user units. */
const BARS_HEIGHT = 40
const BARS_WIDTH = 120

export interface TimeSeriesProps {
  metrics: LoadTimeSeries
  faultTimesMs: readonly number[]
}

/** Frames a chart with its title and, if it has one, its current value. */
export function ChartCell(props: { title: string; value?: string | number; children: ComponentChildren }) {
  return (
    <div class="chart-cell">
      <h3>
        <span>{props.title}</span>
        {props.value !== undefined && <b>{props.value}</b>}
      </h3>
      {props.children}
    </div>
  )
}

const formatLatency = (ms: number | null | undefined): string =>
  ms === null || ms === undefined ? all.none : formattersFor(language).seconds(ms, 'tenths')

/** Charts the median and the highest client latency over time. */
export function LatencyChart({ metrics: { latencyMs, timesMs }, faultTimesMs }: TimeSeriesProps) {
  const latestMs = (percentile: number): number | null => latencyMs[percentile]?.findLast(ms => ms !== null) ?? null
  const hasResponses = latestMs(50) !== null
  return (
    <ChartCell title={texts.latency}>
      {hasResponses ? (
        <div class="chart-row">
          <Chart
            theme={theme.value}
            label={texts.latencySpoken({ median: formatLatency(latestMs(50)), slowest: formatLatency(latestMs(100)) })}
            times={timesMs}
            violationTimes={faultTimesMs}
            series={LATENCY_LINES.map(({ percentile, ...line }) => ({ ...line, values: latencyMs[percentile] ?? [] }))}
          />
          <ul aria-hidden="true">
            {LATENCY_LINES.map(({ percentile, label, bold, dash }) => (
              <li key={percentile} class={bold ? 'is-bold' : ''}>
                <svg width="14" height="6">
                  <path
                    d="M0 3H14"
                    stroke="currentColor"
                    stroke-width={bold ? 2.4 : 1.4}
                    stroke-dasharray={dash.join(' ')}
                  />
                </svg>
                {label} {formatLatency(latestMs(percentile))}
              </li>
            ))}
          </ul>
        </div>
      ) : (
        <p class="chart-none">{texts.noLatency}</p>
      )}
    </ChartCell>
  )
}

/** Charts failed requests as stacked bars, one per time bucket. The fill shows the cause. */
export function ErrorsChart({ metrics: { errors, timesMs } }: { metrics: LoadTimeSeries }) {
  const totals = Object.fromEntries(
    ERROR_CAUSES.map(cause => [cause, errors[cause].reduce((sum, count) => sum + count, 0)]),
  ) as { [C in ErrorCause]: number }
  const total = ERROR_CAUSES.reduce((sum, cause) => sum + totals[cause], 0)
  const maxCount = Math.max(
    3,
    ...timesMs.map((_, bucket) => ERROR_CAUSES.reduce((sum, cause) => sum + (errors[cause][bucket] ?? 0), 0)),
  )
  const width = BARS_WIDTH / Math.max(1, timesMs.length)
  return (
    <ChartCell title={texts.errors} value={total}>
      {total === 0 ? (
        <p class="chart-none">{texts.noErrors}</p>
      ) : (
        <>
          <svg
            class="chart-bars"
            viewBox={`0 0 ${BARS_WIDTH} ${BARS_HEIGHT}`}
            preserveAspectRatio="none"
            role="img"
            aria-label={texts.errorsSpoken(totals)}
          >
            <pattern id="wrong-hatch" width="3" height="3" patternUnits="userSpaceOnUse" patternTransform="rotate(45)">
              <path d="M0 0V3" />
            </pattern>
            {timesMs.map((_, bucket) => {
              let top = BARS_HEIGHT
              return ERROR_CAUSES.map(cause => {
                const height = ((errors[cause][bucket] ?? 0) / maxCount) * (BARS_HEIGHT - 2)
                top -= height
                return height === 0 ? null : (
                  <rect
                    key={cause}
                    class={`bar-${cause}`}
                    x={bucket * width}
                    y={top}
                    width={Math.max(1, width - 0.6)}
                    height={height}
                  />
                )
              })
            })}
          </svg>
          <p class="chart-key" aria-hidden="true">
            {ERROR_CAUSES.flatMap(cause =>
              totals[cause] === 0
                ? []
                : [
                    <span key={cause} class={`key-${cause}`}>
                      <i />
                      {texts.causes[cause]} {totals[cause]}
                    </span>,
                  ],
            )}
          </p>
        </>
      )}
    </ChartCell>
  )
}
