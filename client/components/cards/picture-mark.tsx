import { unreachable } from '../../../shared/sim/model/assert.ts'
import type { CardMark } from '../../../shared/lesson/cards/picture.ts'
import { Icon } from '../icon.tsx'
import { NodeGlyph, PacketGlyph, packetInk } from '../stage/glyphs.tsx'
import { Marked } from '../stage/marked.tsx'
import { tornLine, tornRing } from '../stage/torn.ts'
import { Fog, Hatch, Tear } from './textures.tsx'

type Of<Kind> = Extract<CardMark, { kind: Kind }>

/** One mark of a card's picture, drawn by what draws it in the game. */
export function PictureMark({ mark }: { mark: CardMark }) {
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
      return (
        <Tear
          path={tornLine([
            { x: mark.x, y: mark.top },
            { x: mark.x, y: mark.bottom },
          ])}
        />
      )
    case 'tear-ring':
      return <Tear path={tornRing({ x: mark.at[0], y: mark.at[1] }, mark.radius)} />
    default:
      return unreachable(mark)
  }
}

/** `NodeGlyph` at this size has a node of this radius, its outer ring at that, and its middle there. */
const GLYPH = { size: 102, radius: 28, ringRadius: 36, middle: [51, 54] } as const

function Node({ at, letter, radius = GLYPH.radius, state, leads, ring }: Of<'node'>) {
  return (
    <g transform={`translate(${at.join(' ')}) scale(${radius / GLYPH.radius})`}>
      {ring !== undefined && <circle r={GLYPH.ringRadius} fill="none" stroke="var(--line)" stroke-width="4" />}
      <g transform={`translate(${-GLYPH.middle[0]} ${-GLYPH.middle[1]})`}>
        <NodeGlyph
          letter={letter}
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

/** A packet's glyph cut in two, with its middle drawn out between the halves: so a new glyph gives a new slip. */
function Slip({ at, family, words, width, height, hollow, back }: Of<'slip'>) {
  // A glyph's box is one and a half times its size; a hexagon is higher in it than a tag or a ticket.
  const size = height / (family === 'order' ? 1.2 : 0.92),
    half = size * 0.75,
    end = width / 2 + size * 0.03
  const slice = (x: number, sliceWidth: number, from: number, shown: number) => (
    <svg
      x={x}
      y={-half}
      width={sliceWidth}
      height={2 * half}
      viewBox={`${from} 0 ${shown} ${2 * half}`}
      preserveAspectRatio="none"
    >
      <PacketGlyph family={family} letter="" hollow={hollow === true} sizePx={size} />
    </svg>
  )
  // The flat end of a tag is nearer to its middle than its point; all slips of one width end at one line.
  const start = -end - (family === 'answer' ? size * 0.14 : 0)
  return (
    <g class="card-slip" data-width={width} transform={`translate(${at.join(' ')})`}>
      <g transform={back ? 'scale(-1 1)' : undefined}>
        {slice(start + half - 1, end - start - 2 * half + 2, half - 1, 2)}
        {slice(start, half, 0, half)}
        {slice(end - half, half, half, half)}
      </g>
      <text
        class="slip-words"
        x={family === 'answer' ? (back ? 5 : -5) : 0}
        font-size={height > 44 ? 22 : 18}
        fill={packetInk(family, hollow === true)}
      >
        {words}
      </text>
    </g>
  )
}
