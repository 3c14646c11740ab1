import { unreachable } from '#shared/sim/model/assert.ts'
import type { ConceptCardShape } from '#shared/lesson/cards/picture.ts'
import { packetPaths } from '../../phaser/packet-paths.ts'
import { Icon } from '../icon.tsx'
import { NodeGlyph, PacketGlyph, packetTextColour } from '../stage/glyphs.tsx'
import { useId } from 'preact/hooks'
import type { Point } from '../../phaser/scene.ts'

/** Returns the sideways offset, in px, of the n-th corner of a partition line. */
const toothOffset = (n: number): number => (n % 2 === 0 ? 1 : -1) * (3 + ((n * 7) % 5))

/** Returns the SVG path of a jagged line between two points. */
function partitionLinePath([from, to]: readonly [Point, Point]): string {
  const length = Math.hypot(to.x - from.x, to.y - from.y) || 1
  const x = (to.x - from.x) / length
  const y = (to.y - from.y) / length
  const teeth = Math.ceil(length / 16)
  return `M${Array.from({ length: teeth + 1 }, (_, n) => `${from.x + (x * length * n) / teeth + y * toothOffset(n)} ${from.y + (y * length * n) / teeth - x * toothOffset(n)}`).join('L')}`
}

/** Returns the SVG path of a jagged circle around a point. */
function partitionRingPath({ x, y }: Point, radius: number): string {
  const teeth = 2 * Math.round(radius / 5)
  return `M${Array.from({ length: teeth }, (_, n) => `${x + Math.cos((2 * Math.PI * n) / teeth) * (radius + toothOffset(n))} ${y + Math.sin((2 * Math.PI * n) / teeth) * (radius + toothOffset(n))}`).join('L')}z`
}

const DOT_STEP = 9
/** Dot widths, by increasing distance from the fog's edge. */
const DOT_WIDTHS = [1.6, 2.8, 4] as const
const HATCH_STEP = 9
/** Scale of the zigzag of a partition line, relative to those on a cluster map. */
const PARTITION_LINE_SCALE = 1.5

/**
 * Draws fog, which stands for what a node cannot know, as a dot pattern that thins out towards its edges and around its
 * clear areas. Vector dots stay sharp in a PDF.
 */
function Fog({ at: [left, top], width, height, clearings }: Extract<ConceptCardShape, { kind: 'fog' }>) {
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
function Hatch({ at: [x, y], width, height }: Extract<ConceptCardShape, { kind: 'hatch' }>) {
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
function PartitionLine({ mark }: { mark: Extract<ConceptCardShape, { kind: 'partition-line' | 'partition-ring' }> }) {
  const patternId = useId()
  const toPoint = (x: number, y: number) => ({ x: x / PARTITION_LINE_SCALE, y: y / PARTITION_LINE_SCALE })
  const path =
    mark.kind === 'partition-line'
      ? partitionLinePath([toPoint(mark.x, mark.top), toPoint(mark.x, mark.bottom)])
      : partitionRingPath(toPoint(...mark.at), mark.radius / PARTITION_LINE_SCALE)
  return (
    <g fill="none" transform={`scale(${PARTITION_LINE_SCALE})`}>
      <pattern id={patternId} width="4" height="4" patternUnits="userSpaceOnUse" patternTransform="rotate(45)">
        <rect width=".6" height="4" fill="var(--fault)" />
      </pattern>
      <path d={path} stroke="var(--fault)" stroke-width="11" />
      <path d={path} stroke="var(--void)" stroke-width="8.4" />
      <path d={path} stroke={`url(#${patternId})`} stroke-width="8.4" />
    </g>
  )
}

type ShapeOfKind<Kind> = Extract<ConceptCardShape, { kind: Kind }>

/** Renders one shape of a card's picture, with the same components that the game uses. */
export function PictureShape({ mark }: { mark: ConceptCardShape }) {
  switch (mark.kind) {
    case 'box': {
      const { at, tone, width, height } = mark
      return <rect class={stateClasses('mark-box', tone)} x={at[0]} y={at[1]} width={width} height={height} />
    }
    case 'text': {
      const { at, color, sizePx = 13, anchor = 'middle' } = mark
      return (
        <text class={stateClasses('mark-text', color)} x={at[0]} y={at[1]} font-size={sizePx} text-anchor={anchor}>
          {mark.text}
        </text>
      )
    }
    case 'line':
      return <polyline class={stateClasses('mark-line', mark.dash, mark.color)} points={mark.points.join(' ')} />
    case 'node':
      return <NodeShape {...mark} />
    case 'packet':
      return (
        <g transform={`translate(${mark.at[0] - mark.size * 0.75} ${mark.at[1] - mark.size * 0.75})`}>
          <PacketGlyph family={mark.family} content={mark.content} sizePx={mark.size} />
        </g>
      )
    case 'slip':
      return <LabeledPacket {...mark} />
    case 'event':
      return <circle cx={mark.at[0]} cy={mark.at[1]} r="7" fill="var(--ink)" />
    case 'icon':
      return (
        <g transform={`translate(${mark.at[0] - mark.size / 2} ${mark.at[1] - mark.size / 2})`}>
          <Icon name={mark.name} sizePx={mark.size} />
        </g>
      )
    case 'fog':
      return <Fog {...mark} />
    case 'hatch':
      return <Hatch {...mark} />
    case 'partition-line':
    case 'partition-ring':
      return <PartitionLine mark={mark} />
    case 'fan':
      return (
        <path
          d={mark.to.map(to => `M${mark.from.join(' ')}L${to.join(' ')}`).join('')}
          stroke="var(--edge)"
          stroke-width=".5"
        />
      )
    default:
      return unreachable(mark)
  }
}

/** The geometry of a `NodeGlyph` at `size`: node radius, outer ring radius and centre. */
const GLYPH = { size: 102, radius: 28, ringRadius: 36, center: [51, 54] } as const
const SMALL_GLYPH_SIZE = 22

function NodeShape({ at, glyph, radius = GLYPH.radius, state, isLeader, ring }: ShapeOfKind<'node'>) {
  if (glyph === '') {
    // A node without a letter uses the small glyph from the instructor view, whose outline fills the whole drawing.
    const size = radius * 2.2
    return (
      <g transform={`translate(${at[0] - size / 2} ${at[1] - size / 2}) scale(${size / SMALL_GLYPH_SIZE})`}>
        <NodeGlyph glyph="" state={state ?? 'ok'} sizePx={SMALL_GLYPH_SIZE} />
      </g>
    )
  }
  return (
    <g transform={`translate(${at.join(' ')}) scale(${radius / GLYPH.radius})`}>
      {ring !== undefined && <circle r={GLYPH.ringRadius} fill="none" stroke="var(--line)" stroke-width="4" />}
      <g transform={`translate(${-GLYPH.center[0]} ${-GLYPH.center[1]})`}>
        <NodeGlyph
          glyph={glyph}
          state={state ?? 'ok'}
          fill={isLeader ? 'full' : 'empty'}
          isLeader={isLeader === true}
          ring={ring === undefined ? null : { fraction: ring }}
          sizePx={GLYPH.size}
        />
      </g>
    </g>
  )
}

/**
 * Scales a packet's SVG path by `size` and moves its left and right halves outwards by `offset` each, to make room for
 * a label. Supports the absolute commands M, L, H, V and A.
 */
function stretchOutline(outline: string, size: number, offset: number): string {
  return outline.replaceAll(/([MLHVA])([^A-Za-z]+)/g, (_all, command: string, args: string) => {
    const numbers = (args.match(/-?(?:\d*\.\d+|\d+)/g) ?? []).map(Number)
    const xIndex = command === 'V' ? null : command === 'H' ? 0 : numbers.length - 2
    const isFlag = (index: number): boolean => command === 'A' && index >= 2 && index <= 4
    return (
      command +
      numbers
        .map((value, index) =>
          isFlag(index) ? value : value * size + (index === xIndex ? Math.sign(value) * offset : 0),
        )
        .join(' ')
    )
  })
}

function LabeledPacket({ at, family, caption, width, height, hollow, pointsLeft }: ShapeOfKind<'slip'>) {
  // The packet families have different outlines. At equal size the hexagon of `order` is taller than the others. The
  // tag shape of `answer` is off-centre: its flat end is nearer the origin than its point is.
  const size = height / (family === 'order' ? 1.2 : 0.92)
  const shift = family === 'answer' ? size * 0.07 : 0
  return (
    <g class="card-slip" transform={`translate(${at.join(' ')})`}>
      <path
        transform={`scale(${pointsLeft ? -1 : 1} 1) translate(${-shift})`}
        d={stretchOutline(packetPaths[family], size, width / 2 - size * 0.72 + shift)}
        fill={`var(--${hollow ? 'stage' : family})`}
        stroke={`var(--${hollow ? family : 'packet-edge'})`}
        stroke-width={hollow ? 3.5 : 1.5}
      />
      <text
        class="packet-caption"
        x={pointsLeft ? shift : -shift}
        font-size={height > 44 ? 22 : 18}
        fill={packetTextColour(family, hollow === true)}
      >
        {caption}
      </text>
    </g>
  )
}

const stateClasses = (base: string, ...states: (string | false | undefined)[]): string =>
  [base, ...states.flatMap(state => (state ? `is-${state}` : []))].join(' ')
