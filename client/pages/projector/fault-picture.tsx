// Draws a cluster with its running faults, with the marks of the instructor's stage. It shows no state of a node.
// Lengths are in the units of the view box, whose origin is its centre.

import type { NodeId } from '#shared/sim/model/types.ts'
import { faultIcon } from '../../components/fault-icons.ts'
import { Icon, NodeGlyph } from '../../components/index.ts'
import type { Point } from '../../stage/scene.ts'
import type { DrawnFault, FaultGroup } from './fault-groups.ts'

const BOX = { width: 560, height: 460 }
const RING = { x: 210, y: 170 }
/** How far each side of a partition moves away from the line between them. */
const SIDE_SHIFT = 45
/** The size of a `NodeGlyph`, where its centre is, and the distance from there at which a link begins. */
const GLYPH = { size: 153, centreY: 81, clearance: 50 }
const BADGE_RADIUS = 20
/** The distance between the marks of several faults on one link. */
const LANE_GAP = 16
const HALF_WAVE = 14
const TOOTH_HEIGHT = 23

/** Such a fault is drawn thinly, so that one on a single link stands out. Only its label names no nodes. */
const isEverywhere = ({ labelWithoutNodes }: DrawnFault): boolean => labelWithoutNodes === undefined

const actsOn = ({ links }: DrawnFault, from: NodeId, to: NodeId): boolean =>
  links.some(link => link[0] === from && link[1] === to)

/** Returns the smaller side of a fault that separates two sides completely, in both directions. Otherwise none. */
export function smallerSideOf(fault: DrawnFault, ids: readonly NodeId[]): NodeId[] {
  const far = ids.filter(id => actsOn(fault, ids[0] ?? '', id))
  const near = ids.filter(id => !far.includes(id))
  const isComplete = near.every(a => far.every(b => actsOn(fault, a, b) && actsOn(fault, b, a)))
  if (fault.mark !== 'partition' || !isComplete) return []
  return near.length <= far.length ? near : far
}

interface PlacedNode extends Point {
  id: NodeId
  isLeft: boolean
}

/** Places the nodes on an ellipse, so that no link crosses a node. Those in `left` stand apart. */
function placeNodes(ids: readonly NodeId[], left: readonly NodeId[]): PlacedNode[] {
  const step = (2 * Math.PI) / ids.length
  const start = left.length === 0 ? -Math.PI / 2 : Math.PI - (step * (left.length - 1)) / 2
  const shift = left.length === 0 ? 0 : SIDE_SHIFT
  return [...left.toReversed(), ...ids.filter(id => !left.includes(id))].map((id, index) => {
    const angle = start + step * index
    const isLeft = index < left.length
    return {
      id,
      isLeft,
      x: (RING.x - shift) * Math.cos(angle) + (isLeft ? -shift : shift),
      y: RING.y * Math.sin(angle),
    }
  })
}

function PartitionLine({ nodes }: { nodes: readonly PlacedNode[] }) {
  const xsOf = (isLeft: boolean): number[] => nodes.filter(node => node.isLeft === isLeft).map(({ x }) => x)
  const x = (Math.max(...xsOf(true)) + Math.min(...xsOf(false))) / 2
  const teeth = `l14 ${TOOTH_HEIGHT}l-14 ${TOOTH_HEIGHT}`.repeat(BOX.height / TOOTH_HEIGHT / 2)
  const path = `M${x - 7} ${-BOX.height / 2}${teeth}`
  return (
    <g class="fault-picture-partition">
      <path d={path} />
      <path d={path} />
    </g>
  )
}

function Badge({ type, x, y }: Point & { type: string }) {
  return (
    <g class="fault-picture-badge" transform={`translate(${x} ${y})`}>
      <circle r={BADGE_RADIUS} />
      <g transform="translate(-14 -14)">
        <Icon name={faultIcon(type)} sizePx={28} />
      </g>
    </g>
  )
}

/** Draws a link, or else one mark for each of its faults. A fault in one direction has an arrowhead. */
function Link({ a, b, faults }: { a: PlacedNode; b: PlacedNode; faults: readonly DrawnFault[] }) {
  const length = Math.hypot(b.x - a.x, b.y - a.y) - 2 * GLYPH.clearance
  const degrees = (Math.atan2(b.y - a.y, b.x - a.x) * 180) / Math.PI
  const halfWaves = Math.max(2, Math.round(length / HALF_WAVE))
  const stride = length / halfWaves
  const wave = `M0 0q${stride / 2} -12 ${stride} 0${`t${stride} 0`.repeat(halfWaves - 1)}`
  return (
    <g transform={`translate(${a.x} ${a.y}) rotate(${degrees}) translate(${GLYPH.clearance})`}>
      {faults.length === 0 && <path class="fault-picture-link" d={`M0 0H${length}`} />}
      {faults.map((fault, lane) => {
        const x = (length * (lane + 1)) / (faults.length + 1)
        const y = LANE_GAP * (lane - (faults.length - 1) / 2)
        return (
          <g
            key={lane}
            class={isEverywhere(fault) ? 'fault-picture-mark is-thin' : 'fault-picture-mark'}
            data-mark={fault.mark}
            data-link={[a.id, b.id].toSorted().join(' ')}
            transform={`translate(0 ${y})`}
          >
            <path d={fault.mark === 'delay' ? wave : `M0 0H${length}`} />
            {fault.mark === 'loss' && <path d={`M${x - 11} -11l22 22m0 -22l-22 22`} />}
            {fault.mark === 'partition' && <path d={`M${x - 5} -24l10 12l-10 12l10 12l-10 12`} />}
            {fault.mark === 'other' && <Badge type={fault.type} x={x} y={0} />}
            {!actsOn(fault, b.id, a.id) && <polygon points={`${length},0 ${length - 22},-12 ${length - 22},12`} />}
            {!actsOn(fault, a.id, b.id) && <polygon points="0,0 22,-12 22,12" />}
          </g>
        )
      })}
    </g>
  )
}

function Node({ x, y, glyph, faults }: Point & { glyph: string; faults: readonly DrawnFault[] }) {
  const isCrashed = faults.some(({ mark, type }) => mark === 'down' && type !== 'pause')
  return (
    <g transform={`translate(${x} ${y})`}>
      <g transform={`translate(${-GLYPH.size / 2} ${-GLYPH.centreY})`}>
        <NodeGlyph glyph={glyph} state={isCrashed ? 'crashed' : 'ok'} sizePx={GLYPH.size} />
      </g>
      {[...new Set(faults.map(({ type }) => type))].map((type, index) => (
        <Badge
          key={type}
          type={type}
          x={GLYPH.clearance * Math.cos(index - 0.8)}
          y={GLYPH.clearance * Math.sin(index - 0.8)}
        />
      ))}
    </g>
  )
}

/** Draws the picture of a group of clusters. The labels beside it say the same in words. */
export function FaultPicture({ ids, faults, areNodesNamed }: FaultGroup) {
  const left = faults.map(fault => smallerSideOf(fault, ids)).find(side => side.length > 0) ?? []
  const nodes = placeNodes(ids, left)
  const isAcross = (a: NodeId, b: NodeId): boolean => left.includes(a) !== left.includes(b)
  // No message crosses the partition, so a fault is marked across it only if it would otherwise have no mark.
  const isMarkedAcross = ({ mark, links }: DrawnFault): boolean =>
    mark !== 'partition' && links.every(link => isAcross(...link))
  const faultsOn = (a: NodeId, b: NodeId): DrawnFault[] =>
    faults
      .filter(fault => fault.mark !== 'none' && (actsOn(fault, a, b) || actsOn(fault, b, a)))
      .filter(fault => !isAcross(a, b) || isMarkedAcross(fault))
  const links = nodes
    .flatMap((a, index) => nodes.slice(index + 1).map(b => ({ a, b, faults: faultsOn(a.id, b.id) })))
    .filter(link => link.faults.length > 0 || !isAcross(link.a.id, link.b.id))
  return (
    <svg
      class="fault-picture"
      viewBox={`${-BOX.width / 2} ${-BOX.height / 2} ${BOX.width} ${BOX.height}`}
      aria-hidden="true"
    >
      {links.map(link => (
        <Link key={link.a.id + link.b.id} {...link} />
      ))}
      {left.length > 0 && <PartitionLine nodes={nodes} />}
      {nodes.map(({ id, x, y }) => (
        <Node
          key={id}
          x={x}
          y={y}
          glyph={areNodesNamed ? id : ''}
          faults={faults.filter(fault => fault.nodes.includes(id))}
        />
      ))}
    </svg>
  )
}
