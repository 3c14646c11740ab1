import { ERROR_CAUSES } from '#shared/analysis/load.ts'
import type { ErrorCause } from '#shared/analysis/load.ts'
import type { Metrics } from '#shared/analysis/metrics.ts'
import { formatSeconds } from '#shared/i18n/format.ts'
import { Chart } from '../../../../components/timeline/chart.tsx'
import { texts as all } from '../../../../texts/cockpit.ts'
import { theme } from '../../state/theme.ts'

const texts = all.metrics
/** Dash pattern of each latency percentile's line. */
const dashes = { '50': undefined, '95': [2, 2], '99': undefined, '99.9': [5, 3] } as const
export const percents = ['99.9', '99', '95', '50'] as const
/** Height of the error chart, in SVG user units. */
const barsHeight = 40
const barsWidth = 120

const seconds = (ms: number | null | undefined): string =>
  ms === null || ms === undefined ? all.none : formatSeconds(ms, 'tenths')

/** Draws a sample of a percentile's line for the legend. */
export function Line({ percent }: { percent: keyof typeof dashes }) {
  return (
    <svg width="14" height="6" aria-hidden="true">
      <path
        d="M0 3H14"
        stroke="currentColor"
        stroke-width={percent === '99' ? 2.4 : 1.4}
        stroke-dasharray={dashes[percent]?.join(' ')}
      />
    </svg>
  )
}

/** Charts the percentiles of client latency over time. */
export function Latency({ metrics: { latencyMs, timesMs }, marks }: { metrics: Metrics; marks: readonly number[] }) {
  const last = (percent: string): number | null => latencyMs[percent]?.findLast(ms => ms !== null) ?? null
  const answered = last('99') !== null
  return (
    <div class="chart-cell chart-wide">
      <h3>
        <span>{texts.latency}</span>
        {answered && <b>p99 {seconds(last('99'))}</b>}
      </h3>
      {answered ? (
        <div class="chart-row">
          <Chart
            theme={theme.value}
            label={texts.latencySpoken(seconds(last('50')), seconds(last('99')))}
            times={timesMs}
            marks={marks}
            series={Object.entries(dashes).map(([percent, dash]) => ({
              label: `p${percent}`,
              values: latencyMs[percent] ?? [],
              bold: percent === '99',
              ...(dash === undefined ? {} : { dash }),
            }))}
          />
          <ul aria-hidden="true">
            {percents.map(percent => (
              <li key={percent} class={percent === '99' ? 'is-bold' : ''}>
                <Line percent={percent} />p{percent.replace('.', '')} {seconds(last(percent))}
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
export function Errors({ metrics: { errors, timesMs } }: { metrics: Metrics }) {
  const totals = Object.fromEntries(
    ERROR_CAUSES.map(cause => [cause, errors[cause].reduce((sum, count) => sum + count, 0)]),
  ) as { [C in ErrorCause]: number }
  const total = ERROR_CAUSES.reduce((sum, cause) => sum + totals[cause], 0)
  const maxCount = Math.max(
    3,
    ...timesMs.map((_, at) => ERROR_CAUSES.reduce((sum, cause) => sum + (errors[cause][at] ?? 0), 0)),
  )
  const width = barsWidth / Math.max(1, timesMs.length)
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
            viewBox={`0 0 ${barsWidth} ${barsHeight}`}
            preserveAspectRatio="none"
            role="img"
            aria-label={texts.errorsSpoken(totals)}
          >
            <pattern id="wrong-hatch" width="3" height="3" patternUnits="userSpaceOnUse" patternTransform="rotate(45)">
              <path d="M0 0V3" />
            </pattern>
            {timesMs.map((_, at) => {
              let top = barsHeight
              return ERROR_CAUSES.map(cause => {
                const height = ((errors[cause][at] ?? 0) / maxCount) * (barsHeight - 2)
                top -= height
                return height === 0 ? null : (
                  <rect
                    key={cause}
                    class={`bar-${cause}`}
                    x={at * width}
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
