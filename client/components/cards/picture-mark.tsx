import { unreachable } from '#shared/sim/model/assert.ts'
import type { CardShape } from '#shared/lesson/cards/picture.ts'
import { packetPaths } from '../../stage/packet-paths.ts'
import { Icon } from '../icon.tsx'
import { NodeGlyph, PacketGlyph, packetInk } from '../stage/glyphs.tsx'
import { Marked } from '../stage/marked.tsx'
import { Fog, Hatch, Tear } from './textures.tsx'

type Of<Kind> = Extract<CardShape, { kind: Kind }>

/** Renders one shape of a card's picture, with the same components that the game uses. */
export function PictureMark({ mark }: { mark: CardShape }) {
  switch (mark.kind) {
    case 'box':
    case 'text':
    case 'line':
      return <Marked mark={mark} />
    case 'node':
      return <Node {...mark} />
    case 'packet':
      return (
        <g transform={`translate(${mark.at[0] - mark.size * 0.75} ${mark.at[1] - mark.size * 0.75})`}>
          <PacketGlyph family={mark.family} letter={mark.letter} sizePx={mark.size} />
        </g>
      )
    case 'slip':
      return <Slip {...mark} />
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
    case 'tear':
    case 'tear-ring':
      return <Tear mark={mark} />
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
const GLYPH = { size: 102, radius: 28, ringRadius: 36, middle: [51, 54] } as const
const SMALL_GLYPH_SIZE = 22

function Node({ at, letter: message, radius = GLYPH.radius, state, isLeader: leads, ring }: Of<'node'>) {
  if (message === '') {
    // The small form of the instructor view's rows, where the ring fills the glyph.
    const size = radius * 2.2
    return (
      <g transform={`translate(${at[0] - size / 2} ${at[1] - size / 2}) scale(${size / SMALL_GLYPH_SIZE})`}>
        <NodeGlyph letter="" state={state ?? 'ok'} sizePx={SMALL_GLYPH_SIZE} />
      </g>
    )
  }
  return (
    <g transform={`translate(${at.join(' ')}) scale(${radius / GLYPH.radius})`}>
      {ring !== undefined && <circle r={GLYPH.ringRadius} fill="none" stroke="var(--line)" stroke-width="4" />}
      <g transform={`translate(${-GLYPH.middle[0]} ${-GLYPH.middle[1]})`}>
        <NodeGlyph
          letter={message}
          state={state ?? 'ok'}
          fill={leads ? 'full' : 'empty'}
          pennant={leads === true}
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
function drawnOut(outline: string, size: number, apart: number): string {
  return outline.replaceAll(/([MLHVA])([^A-Za-z]+)/g, (_all, command: string, given: string) => {
    const numbers = (given.match(/-?(?:\d*\.\d+|\d+)/g) ?? []).map(Number)
    const xAt = command === 'V' ? null : command === 'H' ? 0 : numbers.length - 2
    const isFlag = (at: number): boolean => command === 'A' && at >= 2 && at <= 4
    return (
      command +
      numbers
        .map((value, at) => (isFlag(at) ? value : value * size + (at === xAt ? Math.sign(value) * apart : 0)))
        .join(' ')
    )
  })
}

function Slip({ at, family, caption, width, height, hollow, pointsLeft: back }: Of<'slip'>) {
  // At equal size a hexagon is taller than a tag or a ticket. A tag's flat end is nearer its centre than its point is.
  const size = height / (family === 'order' ? 1.2 : 0.92)
  const shift = family === 'answer' ? size * 0.07 : 0
  return (
    <g class="card-slip" transform={`translate(${at.join(' ')})`}>
      <path
        transform={`scale(${back ? -1 : 1} 1) translate(${-shift})`}
        d={drawnOut(packetPaths[family], size, width / 2 - size * 0.72 + shift)}
        fill={`var(--${hollow ? 'stage' : family})`}
        stroke={`var(--${hollow ? family : 'packet-edge'})`}
        stroke-width={hollow ? 3.5 : 1.5}
      />
      <text
        class="slip-words"
        x={back ? shift : -shift}
        font-size={height > 44 ? 22 : 18}
        fill={packetInk(family, hollow === true)}
      >
        {caption}
      </text>
    </g>
  )
}
