import { useId } from 'preact/hooks'
import type { CardShape } from '#shared/lesson/cards/picture.ts'
import { tornLine, tornRing } from '../stage/torn.ts'

const DOT_STEP = 9
/** Dot widths, by increasing distance from the fog's edge. */
const DOT_WIDTHS = [1.6, 2.8, 4] as const
const HATCH_STEP = 9
/** Scale of a tear's teeth relative to those on a round's map. */
const TEAR_SCALE = 1.5

/** Draws the unknown as a halftone that thins out towards its edges and clearings. Vector dots stay sharp in a PDF. */
export function Fog({ at: [left, top], width, height, clearings }: Extract<CardShape, { kind: 'fog' }>) {
  const paths = DOT_WIDTHS.map(() => '')
  for (let row = 0, y = top + 2; y < top + height; row++, y += DOT_STEP * 0.75)
    for (let x = left + 2 + ((row % 2) * DOT_STEP) / 2; x < left + width; x += DOT_STEP) {
      const depth = Math.min(
        x - left,
        left + width - x,
        y - top,
        top + height - y,
        ...clearings.map(({ at, radius }) => Math.hypot(x - at[0], y - at[1]) - radius),
      )
      if (depth > 0) paths[Math.min(DOT_WIDTHS.length - 1, Math.floor(depth / DOT_STEP))] += `M${x} ${y}h.01`
    }
  return (
    <g stroke="var(--fog-dot)" stroke-linecap="round">
      {paths.map((path, index) => (
        <path d={path} stroke-width={DOT_WIDTHS[index]} />
      ))}
    </g>
  )
}

/** Draws a hatched rectangle, which marks the duration of a fault. */
export function Hatch({ at: [x, y], width, height }: Extract<CardShape, { kind: 'hatch' }>) {
  const strokes = Array.from(
    { length: Math.ceil((width + height) / HATCH_STEP) },
    (_, n) => `M${n * HATCH_STEP} 0l${-height} ${height}`,
  )
  return (
    <g stroke="var(--fault)" stroke-width="2">
      <rect x={x} y={y} width={width} height={height} fill="var(--stage)" />
      <svg x={x} y={y} width={width} height={height}>
        <path d={strokes.join('')} stroke-width="1.5" />
      </svg>
    </g>
  )
}

/** Draws a partition as two matching torn edges with a hatched gap. */
export function Tear({ mark }: { mark: Extract<CardShape, { kind: 'tear' | 'tear-ring' }> }) {
  const patternId = useId()
  const toPoint = (x: number, y: number) => ({ x: x / TEAR_SCALE, y: y / TEAR_SCALE })
  const path =
    mark.kind === 'tear'
      ? tornLine([toPoint(mark.x, mark.top), toPoint(mark.x, mark.bottom)])
      : tornRing(toPoint(...mark.at), mark.radius / TEAR_SCALE)
  return (
    <g fill="none" transform={`scale(${TEAR_SCALE})`}>
      <pattern id={patternId} width="4" height="4" patternUnits="userSpaceOnUse" patternTransform="rotate(45)">
        <rect width=".6" height="4" fill="var(--fault)" />
      </pattern>
      <path d={path} stroke="var(--fault)" stroke-width="11" />
      <path d={path} stroke="var(--void)" stroke-width="8.4" />
      <path d={path} stroke={`url(#${patternId})`} stroke-width="8.4" />
    </g>
  )
}
