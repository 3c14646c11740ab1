import { useId } from 'preact/hooks'
import { creationIndexOf } from '#shared/lesson/sheets/timestamps/history.ts'
import type { Prefill } from '#shared/lesson/sheets/timestamps/schema.ts'
import type { TimestampsText } from '#text/lesson/sheets/timestamps'
import { NodeGlyph, PacketGlyph } from '../../../stage/glyphs.tsx'
import { ReplayLink, useOwnNode } from '../../parts/origin.tsx'

/**
 * This and the following lengths are in px. Each event has its own column, in time order, because arranging the columns
 * by causal depth would reveal the clock values that the student has to work out.
 */
const LANES_LEFT = 44
const LANES_TOP = 44
const LANE_HEIGHT = 76
const TIMESTAMP_WIDTH = 72
const APPLY_WIDTH = 38

/** Names the four requests by their verbs, and numbers repeated verbs. */
export const getRequestNames = ({ verbs }: Prefill, t: TimestampsText): string[] =>
  verbs.map((verb, request) => {
    const nth = verbs.slice(0, request + 1).filter(other => other === verb).length
    return nth === 1 ? t.verbs[verb] : t.again({ verb: t.verbs[verb], nth })
  })

interface EventPosition {
  lane: number
  request: number
  isOrigin: boolean
  x: number
  y: number
  right: number
}

function layOutEvents(problem: Prefill): EventPosition[] {
  let right = LANES_LEFT
  return problem.events.map(({ lane, request }, index) => {
    const isOrigin = creationIndexOf(problem, request) === index
    const width = isOrigin ? TIMESTAMP_WIDTH : APPLY_WIDTH
    right += width
    return { lane, request, isOrigin, x: right - width / 2, y: LANES_TOP + lane * LANE_HEIGHT, right }
  })
}

/** Returns a message's SVG path. It crosses the middle lane between two columns, where there is no event. */
function messagePath(from: EventPosition, to: EventPosition, positions: readonly EventPosition[]): string {
  const middleX = (from.x + to.x) / 2
  const [gapX = middleX] = positions
    .map(({ right }) => right)
    .toSorted((a, b) => Math.abs(a - middleX) - Math.abs(b - middleX))
  const bendX = Math.abs(from.lane - to.lane) < 2 ? middleX : 2 * gapX - middleX
  return `M${from.x} ${from.y}Q${bendX} ${(from.y + to.y) / 2} ${to.x} ${to.y}`
}

const OriginGlyph = () => <PacketGlyph family="order" sizePx={20} />

/** Draws the four requests as a space-time diagram without clock values, with a legend. */
export function RequestsDiagram({ problem, t }: { problem: Prefill; t: TimestampsText }) {
  const ownNode = useOwnNode()
  const arrowheadId = useId()
  const names = getRequestNames(problem, t)
  const positions = layOutEvents(problem)
  const origins = positions.filter(({ isOrigin }) => isOrigin)
  const width = (positions.at(-1)?.right ?? 0) + 12
  const descriptions = positions.map(({ lane, request, isOrigin }) =>
    t[isOrigin ? 'stamped' : 'applied']({ node: problem.nodes[lane] ?? '', request: names[request] ?? '' }),
  )
  return (
    <>
      <p>
        <b>{t.about({ order: problem.order })}</b> <ReplayLink atMs={problem.createdAtMs.at(-1) ?? 0} />
      </p>
      <svg
        class="stamps-diagram"
        viewBox={`0 0 ${width} ${2 * (LANES_TOP + LANE_HEIGHT)}`}
        style={{ maxWidth: 1.25 * width }}
        role="img"
        aria-label={descriptions.join(' ')}
      >
        <marker id={arrowheadId} orient="auto" overflow="visible" markerUnits="userSpaceOnUse">
          <path class="stamps-tip" d="M-18-5L-6 0L-18 5z" />
        </marker>
        {problem.nodes.map((node, lane) => (
          <g key={lane} transform={`translate(0 ${LANES_TOP + lane * LANE_HEIGHT})`}>
            <path class="stamps-lane" d={`M36 0H${width - 1}m-6-4l6 4l-6 4`} />
            <g transform="translate(0 -15)">
              <NodeGlyph glyph={node} isOwn={node === ownNode} sizePx={30} />
            </g>
          </g>
        ))}
        {positions.map((position, index) => {
          const from = origins[position.request]
          return (
            from !== undefined &&
            !position.isOrigin && (
              <g key={index}>
                <path
                  class="stamps-way"
                  d={messagePath(from, position, positions)}
                  marker-end={`url(#${arrowheadId})`}
                />
                <circle cx={position.x} cy={position.y} r="6" />
              </g>
            )
          )
        })}
        {origins.map(({ x, y, lane, request }) => (
          <g key={request} transform={`translate(${x - 15} ${y - 15})`}>
            <OriginGlyph />
            <text x={lane === 1 ? 20 : 15} y={lane === 2 ? 46 : -5} text-anchor={lane === 1 ? 'end' : 'middle'}>
              {names[request]}
            </text>
          </g>
        ))}
      </svg>
      <p class="stamps-legend">
        <OriginGlyph /> {t.timestampsIt} <i /> {t.appliesIt}
      </p>
      <small>{t.rule}</small>
    </>
  )
}
