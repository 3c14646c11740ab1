import { useId } from 'preact/hooks'
import type { ComponentChildren } from 'preact'
import type { Spot } from '../../stage/scene.ts'
import { NodeGlyph } from './glyphs.tsx'
import type { NodeGlyphProps } from './glyphs.tsx'
import type { NodeId } from '#shared/sim/model/types.ts'
import type { ClusterMap } from '#shared/reveal/truth.ts'
import { isLinkBlocked, isPartitioned } from '#shared/reveal/truth.ts'
import { between, tearsOf } from '../../stage/layout.ts'
import { tornLine, tornRing } from './torn.ts'
import './true-map.css'

type Spots = Record<NodeId, Spot>

/**
 * Returns the tears that separate a node from its peers: a ring if it is isolated, one line for a full partition,
 * otherwise one per link.
 */
function tearsAt(map: ClusterMap, id: NodeId, spots: Spots, width: number, height: number): string[] {
  const ids = map.nodes.map(node => node.id)
  const spot = spots[id]
  const far = ids.filter(one => isPartitioned(map, id, one))
  const near = ids.filter(one => !far.includes(one))
  if (far.length === 0 || spot === undefined) return []
  if (near.length === 1) return [tornRing(spot, spot.r * 1.8 + 8)]
  const whole = near.every(a => far.every(b => isPartitioned(map, a, b)))
    ? tearsOf({ sides: [near, far] }, spots, width, height)
    : []
  return (whole.length === 1 ? whole : tearsOf({ sides: [[id], far] }, spots, width, height)).map(({ line }) =>
    tornLine(line),
  )
}

/** Draws a node's glyph with a given centre and radius. */
export function NodeAt({ spot: { x, y, r }, ...glyph }: NodeGlyphProps & { spot: Spot }) {
  const sizePx = (r * 102) / 28
  return (
    <g transform={`translate(${x - sizePx / 2} ${y - (sizePx * 54) / 102})`}>
      <NodeGlyph {...glyph} sizePx={sizePx} />
    </g>
  )
}

/**
 * Draws a static picture of a cluster's true state. With `ownNode`, draws only that node's links. A blocked link ends
 * at a cross, and `children` are drawn on top. The picture is hidden from screen readers, so the page must describe it.
 */
export function TrueMapPicture({
  map,
  spots,
  width,
  height,
  own,
  marked = [],
  children,
}: {
  map: ClusterMap
  spots: Spots
  width: number
  height: number
  own?: NodeId
  marked?: readonly NodeId[]
  children?: ComponentChildren
}) {
  const hatch = useId()
  const ids = map.nodes.map(({ id }) => id)
  const closedAt = (id: NodeId): number => map.blockedLinks.filter(link => link.includes(id)).length
  const torn = own ?? ids.toSorted((a, b) => closedAt(b) - closedAt(a))[0] ?? ''
  const tears = tearsAt(map, torn, spots, width, height).join('')
  const links = ids.flatMap(from =>
    ids.map(to => {
      const a = spots[from]
      const b = spots[to]
      if (a === undefined || b === undefined || from === to || (own !== undefined && from !== own && to !== own))
        return null
      if (!isLinkBlocked(map, from, to)) return <line class="true-link" x1={a.x} y1={a.y} x2={b.x} y2={b.y} />
      const { x, y } = between(a, b, Math.min(0.3, (a.r * 0.5) / (Math.hypot(b.x - a.x, b.y - a.y) - a.r - b.r || 1)))
      return (
        <>
          <line class="true-lost" x1={a.x} y1={a.y} x2={x} y2={y} />
          <path class="true-cross" d={`M${x - 5} ${y - 5}l10 10m0-10l-10 10`} />
        </>
      )
    }),
  )
  return (
    <svg class="true-map" width={width} height={height} aria-hidden="true">
      <pattern id={hatch} width="7" height="7" patternUnits="userSpaceOnUse" patternTransform="rotate(45)">
        <rect width="7" height="7" fill="var(--void)" />
        <rect width="1.5" height="7" fill="var(--fault)" />
      </pattern>
      <g class="true-network">
        {links}
        <path d={tears} stroke="var(--fault)" stroke-width="16" />
        <path d={tears} stroke={`url(#${hatch})`} stroke-width="11" />
      </g>
      {map.nodes.map(({ id, fill, isLeader: pennant, tab, state, isBot }) => {
        const spot = spots[id]
        return (
          spot && (
            <g key={id} class={id === own ? undefined : 'true-peer'}>
              <NodeAt
                spot={spot}
                letter={id}
                fill={fill}
                pennant={pennant}
                tab={tab.length > 4 || own !== undefined ? null : tab}
                state={state}
                shape={isBot && id !== own ? 'square' : 'circle'}
                own={id === own}
                selected={marked.includes(id)}
              />
            </g>
          )
        )
      })}
      {children}
    </svg>
  )
}
