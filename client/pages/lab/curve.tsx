export interface CurveProps {
  /** Description for screen readers. */
  label: string
  points: readonly { x: number; y: number }[]
  /** The point for the current settings, and its label. */
  mark: { x: number; y: number; text: string }
  /** Formatters for the axis labels. */
  xText: (value: number) => string
  yText: (value: number) => string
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
function ticksTo(max: number): number[] {
  const rough = Math.max(max, 1e-6) / GRID_LINES_MAX
  const unit = 10 ** Math.floor(Math.log10(rough))
  const step = [1, 2, 2.5, 5, 10].map(one => one * unit).find(one => one >= rough) ?? rough
  return Array.from({ length: Math.ceil(max / step - 1e-9) + 1 }, (_, at) => at * step)
}

/** Line chart with axes and a marked point. */
export function Curve({ label, points, mark, xText, yText }: CurveProps) {
  const from = points[0]?.x ?? 0
  const to = points.at(-1)?.x ?? 1
  const rows = ticksTo(Math.max(1e-6, ...points.map(({ y }) => y)))
  const yMax = rows.at(-1) ?? 1
  const x = (value: number): number => left + ((value - from) / Math.max(1e-9, to - from)) * (width - left - right)
  const y = (value: number): number => height - bottom - (value / yMax) * (height - top - bottom)
  const columns = ticksTo(to).filter(one => one >= from - 1e-9 && one <= to + 1e-9)
  const shown = mark.x >= from && mark.x <= to
  return (
    <svg class="curve" viewBox={`0 0 ${width} ${height}`} role="img" aria-label={label}>
      {rows.map(one => (
        <g key={one}>
          <line class="curve-line" x1={left} x2={width - right} y1={y(one)} y2={y(one)} />
          <text x={left - 8} y={y(one) + 4} text-anchor="end">
            {yText(one)}
          </text>
        </g>
      ))}
      {columns.map(one => (
        <text key={one} x={x(one)} y={height - 8} text-anchor="middle">
          {xText(one)}
        </text>
      ))}
      {shown && <line class="curve-mark" x1={x(mark.x)} x2={x(mark.x)} y1={top} y2={height - bottom} />}
      <path
        class="curve-path"
        d={points.map((one, at) => `${at === 0 ? 'M' : 'L'}${x(one.x).toFixed(1)} ${y(one.y).toFixed(1)}`).join('')}
      />
      {shown && <circle class="curve-dot" cx={x(mark.x)} cy={y(Math.min(yMax, mark.y))} r={6} />}
      {shown && (
        <text
          class="curve-words"
          x={x(mark.x) + (mark.x > (from + to) / 2 ? -10 : 10)}
          y={top + 12}
          text-anchor={mark.x > (from + to) / 2 ? 'end' : 'start'}
        >
          {mark.text}
        </text>
      )}
    </svg>
  )
}
