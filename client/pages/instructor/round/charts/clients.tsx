import { ERROR_CAUSES } from '#shared/analysis/load.ts'
import type { ErrorCause } from '#shared/analysis/load.ts'
import type { LoadTimeSeries } from '#shared/analysis/metrics.ts'
import { Chart } from '../../../../components/timeline/chart.tsx'
import { language } from '#language'
import { formattersFor } from '#shared/i18n/formatters.ts'
import { texts as all } from '#text/instructor-view'
import { theme } from '../../state/theme.ts'

const texts = all.metrics
/** Dash pattern of each latency percentile's line. */
const DASH_PATTERNS = { '50': undefined, '95': [2, 2], '99': undefined, '99.9': [5, 3] } as const
export const PERCENTILES = ['99.9', '99', '95', '50'] as const
/** Height of the error chart, in SVG user units. */
const BARS_HEIGHT = 40
const BARS_WIDTH = 120

const formatLatency = (ms: number | null | undefined): string =>
  ms === null || ms === undefined ? all.none : formattersFor(language).seconds(ms, 'tenths')

/** Draws a sample of a percentile's line for the legend. */
export function LegendLine({ percentile }: { percentile: keyof typeof DASH_PATTERNS }) {
  return (
    <svg width="14" height="6" aria-hidden="true">
      <path
        d="M0 3H14"
        stroke="currentColor"
        stroke-width={percentile === '99' ? 2.4 : 1.4}
        stroke-dasharray={DASH_PATTERNS[percentile]?.join(' ')}
      />
    </svg>
  )
}

/** Charts the percentiles of client latency over time. */
export function LatencyChart({
  metrics: { latencyMs, timesMs },
  faultTimesMs,
}: {
  metrics: LoadTimeSeries
  faultTimesMs: readonly number[]
}) {
  const latestMs = (percentile: string): number | null => latencyMs[percentile]?.findLast(ms => ms !== null) ?? null
  const hasResponses = latestMs('99') !== null
  return (
    <div class="chart-cell chart-wide">
      <h3>
        <span>{texts.latency}</span>
        {hasResponses && <b>p99 {formatLatency(latestMs('99'))}</b>}
      </h3>
      {hasResponses ? (
        <div class="chart-row">
          <Chart
            theme={theme.value}
            label={texts.latencySpoken({ p50: formatLatency(latestMs('50')), p99: formatLatency(latestMs('99')) })}
            times={timesMs}
            violationTimes={faultTimesMs}
            series={Object.entries(DASH_PATTERNS).map(([percentile, dash]) => ({
              label: `p${percentile}`,
              values: latencyMs[percentile] ?? [],
              bold: percentile === '99',
              ...(dash === undefined ? {} : { dash }),
            }))}
          />
          <ul aria-hidden="true">
            {PERCENTILES.map(percentile => (
              <li key={percentile} class={percentile === '99' ? 'is-bold' : ''}>
                <LegendLine percentile={percentile} />p{percentile.replace('.', '')}{' '}
                {formatLatency(latestMs(percentile))}
              </li>
            ))}
          </ul>
        </div>
      ) : (
        <p class="chart-none">{texts.noLatency}</p>
      )}
    </div>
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
    <div class="chart-cell chart-errors">
      <h3>
        <span>{texts.errors}</span>
        <b>{total}</b>
      </h3>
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
    </div>
  )
}
