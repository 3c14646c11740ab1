import { useId } from 'preact/hooks'
import type { Board, BoardColor, BoardSize, Paint, Shape } from '#shared/sim/model/view/board.ts'
import { DASH_ARRAYS, DOT_RADIUS_PX, HATCH, TEXT, TILE_PX } from '../../phaser/board/style.ts'

const colorOf = (color: BoardColor): string => `var(--${color})`

function paintAttributes({ fill, stroke, strokeWidth = 2, dash, opacity }: Paint, patternId: string) {
  return {
    fill:
      fill === undefined ? 'none' : fill === 'dots' || fill === 'hatch' ? `url(#${patternId}${fill})` : colorOf(fill),
    opacity,
    ...(stroke !== undefined && {
      stroke: colorOf(stroke),
      'stroke-width': strokeWidth,
      'stroke-dasharray': dash && DASH_ARRAYS[dash].join(' '),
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
        y={y + TEXT.baselineOffset * sizePx}
        font-size={sizePx}
        font-weight={isBold ? TEXT.boldWeight : TEXT.weight}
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
        <pattern id={`${patternId}dots`} width={TILE_PX} height={TILE_PX} patternUnits="userSpaceOnUse">
          <circle cx={TILE_PX / 2} cy={TILE_PX / 2} r={DOT_RADIUS_PX} fill="var(--fog-dot)" />
        </pattern>
        <pattern
          id={`${patternId}hatch`}
          width={TILE_PX}
          height={TILE_PX}
          patternUnits="userSpaceOnUse"
          patternTransform="rotate(45)"
        >
          <rect width={HATCH.widthPx} height={TILE_PX} fill="var(--fault)" opacity={HATCH.opacity} />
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
