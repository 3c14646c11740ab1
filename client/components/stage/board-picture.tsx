import { useId } from 'preact/hooks'
import type { Board, BoardColor, BoardSize, Paint, Shape } from '#shared/sim/model/view/board.ts'

const DASH_ARRAYS = { dashed: '7 6', dotted: '0.1 7' }

const colorOf = (color: BoardColor): string => `var(--${color})`

function paintAttributes({ fill, stroke, strokeWidth = 2, dash, opacity }: Paint, patternId: string) {
  return {
    fill:
      fill === undefined ? 'none' : fill === 'dots' || fill === 'hatch' ? `url(#${patternId}${fill})` : colorOf(fill),
    opacity,
    ...(stroke !== undefined && {
      stroke: colorOf(stroke),
      'stroke-width': strokeWidth,
      'stroke-dasharray': dash && DASH_ARRAYS[dash],
      'stroke-linecap': dash === 'dotted' ? ('round' as const) : undefined,
    }),
  }
}

function ShapeElement({ shape, patternId }: { shape: Shape; patternId: string }) {
  if (shape.kind === 'text') {
    const { x, y, sizePx, color = 'ink-2', isBold, anchor = 'middle' } = shape
    return (
      <text
        x={x}
        y={y + 0.35 * sizePx}
        font-size={sizePx}
        font-weight={isBold ? 750 : 420}
        fill={colorOf(color)}
        text-anchor={anchor}
      >
        {shape.text}
      </text>
    )
  }
  const paint = paintAttributes(shape, patternId)
  if (shape.kind === 'rect')
    return <rect x={shape.x} y={shape.y} width={shape.width} height={shape.height} rx={shape.radius} {...paint} />
  if (shape.kind === 'ellipse')
    return <ellipse cx={shape.x} cy={shape.y} rx={shape.radiusX} ry={shape.radiusY} {...paint} />
  return <path d={`M${shape.points.join('L')}${shape.isClosed ? 'z' : ''}`} {...paint} />
}

/** Renders a board as a still SVG picture, which fills the width of its container. It needs the `stage` background. */
export function BoardPicture({ board, size }: { board: Board; size: BoardSize }) {
  const patternId = useId()
  return (
    <svg
      class="board-picture"
      viewBox={`0 0 ${size.width} ${size.height}`}
      role="img"
      aria-label={board.summary}
      stroke-linejoin="round"
    >
      <defs>
        <pattern id={`${patternId}dots`} width="9" height="9" patternUnits="userSpaceOnUse">
          <circle cx="4.5" cy="4.5" r="1.35" fill="var(--fog-dot)" />
        </pattern>
        <pattern
          id={`${patternId}hatch`}
          width="9"
          height="9"
          patternUnits="userSpaceOnUse"
          patternTransform="rotate(45)"
        >
          <path d="M1 0V9" stroke="var(--fault)" stroke-width="2" opacity="0.6" />
        </pattern>
      </defs>
      {board.marks.map(({ key, at, shapes }) => (
        <g key={key} transform={`translate(${at.join(' ')})`}>
          {shapes.map(shape => (
            <ShapeElement shape={shape} patternId={patternId} />
          ))}
        </g>
      ))}
    </svg>
  )
}
