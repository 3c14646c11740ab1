export interface LineChartProps {
  /** Description for screen readers. */
  label: string
  points: readonly { x: number; y: number }[]
  /** The point for the current settings, and its label. */
  marker: { x: number; y: number; text: string }
  /** Formatters for the axis labels. */
  formatX: (value: number) => string
  formatY: (value: number) => string
}

const width = 480
const height = 250
const left = 52
const right = 14
const top = 16
const bottom = 30
/** Maximum number of grid intervals along an axis. */
const GRID_LINES_MAX = 5

/** Returns a few evenly spaced round numbers from 0 to at least `max`. */
function computeTicks(max: number): number[] {
  const rough = Math.max(max, 1e-6) / GRID_LINES_MAX
  const unit = 10 ** Math.floor(Math.log10(rough))
  const step = [1, 2, 2.5, 5, 10].map(value => value * unit).find(value => value >= rough) ?? rough
  return Array.from({ length: Math.ceil(max / step - 1e-9) + 1 }, (_, index) => index * step)
}

/** Line chart with axes and a marked point. */
export function LineChart({ label, points, marker, formatX, formatY }: LineChartProps) {
  const from = points[0]?.x ?? 0
  const to = points.at(-1)?.x ?? 1
  const yTicks = computeTicks(Math.max(1e-6, ...points.map(({ y }) => y)))
  const yMax = yTicks.at(-1) ?? 1
  const x = (value: number): number => left + ((value - from) / Math.max(1e-9, to - from)) * (width - left - right)
  const y = (value: number): number => height - bottom - (value / yMax) * (height - top - bottom)
  const xTicks = computeTicks(to).filter(value => value >= from - 1e-9 && value <= to + 1e-9)
  const isMarkerVisible = marker.x >= from && marker.x <= to
  return (
    <svg class="curve" viewBox={`0 0 ${width} ${height}`} role="img" aria-label={label}>
      {yTicks.map(value => (
        <g key={value}>
          <line class="curve-line" x1={left} x2={width - right} y1={y(value)} y2={y(value)} />
          <text x={left - 8} y={y(value) + 4} text-anchor="end">
            {formatY(value)}
          </text>
        </g>
      ))}
      {xTicks.map(value => (
        <text key={value} x={x(value)} y={height - 8} text-anchor="middle">
          {formatX(value)}
        </text>
      ))}
      {isMarkerVisible && <line class="curve-mark" x1={x(marker.x)} x2={x(marker.x)} y1={top} y2={height - bottom} />}
      <path
        class="curve-path"
        d={points
          .map((value, index) => `${index === 0 ? 'M' : 'L'}${x(value.x).toFixed(1)} ${y(value.y).toFixed(1)}`)
          .join('')}
      />
      {isMarkerVisible && <circle class="curve-dot" cx={x(marker.x)} cy={y(Math.min(yMax, marker.y))} r={6} />}
      {isMarkerVisible && (
        <text
          class="curve-words"
          x={x(marker.x) + (marker.x > (from + to) / 2 ? -10 : 10)}
          y={top + 12}
          text-anchor={marker.x > (from + to) / 2 ? 'end' : 'start'}
        >
          {marker.text}
        </text>
      )}
    </svg>
  )
}
