import { nodeCountOf, nodeIds } from '#shared/sim/create-world.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import type { ProjectorCluster } from '#shared/wire/messages.ts'
import { texts } from '#text/projector'
import type { NodeId } from '#shared/sim/model/types.ts'
import { groupBy } from '#shared/util/group-by.ts'
import { linkEffectOf } from '#shared/faults/effects.ts'
import type { PublicFault } from '#shared/seat/visibility.ts'
import { faultIcon } from '../../components/fault-icons.ts'
import { Icon } from '../../components/icon.tsx'
import { toStageFault } from '../../model/cluster/stage-fault.ts'
import { NodeGlyph } from '../../components/index.ts'
import { findPartitions } from '../../model/cluster/observed-faults.ts'
import { computePartitionLines, isLinkPartitioned } from '../../phaser/groups.ts'
import { layoutNodes } from '../../phaser/layout.ts'
import type { Point, StagePartition } from '../../phaser/scene.ts'
import { ServedShares } from './served-shares.tsx'
import './running-faults.css'

const t = texts.faults

// Divides the clusters into the few groups that one picture each describes truthfully. Clusters share a picture if the
// same faults act on the same nodes. If that needs too many pictures, as when every cluster's leader has crashed, they
// also share one if only the names of the nodes differ, and that picture names no node.

const PICTURES_MAX = 3

type DrawnFault = ReturnType<typeof toStageFault> & { partitions: readonly StagePartition[] }

/** A cluster's nodes and its running faults. */
interface FaultyCluster {
  name: string
  ids: readonly NodeId[]
  faults: readonly DrawnFault[]
}

interface FaultGroup extends Omit<FaultyCluster, 'name'> {
  names: readonly string[]
  /** If false, `faults` are those of one cluster, and the others have them on other nodes. */
  areNodesNamed: boolean
}

/** Returns where a fault acts now. An intermittent fault has no links while it is off. */
export function locateFault(fault: PublicFault, ids: readonly NodeId[]): DrawnFault {
  const drawn = toStageFault({ ...fault, id: '', endsAtMs: null }, ids)
  const context = { ids, phase: fault.phase }
  const links = drawn.links.filter(([from, to]) => linkEffectOf(fault, from, to, context) !== null)
  const sides = findPartitions({ ...fault, links }, ids, fault.phase)
  return { ...drawn, links, partitions: sides.map(partition => ({ ...partition, key: '', faultId: '', progress: 1 })) }
}

/** Returns a string that is equal for two clusters only if their pictures are, with the nodes in the order of `ids`. */
function pictureKey({ ids, faults }: FaultyCluster): string {
  const numberOf = (id: NodeId): number => ids.indexOf(id)
  const keys = faults.map(({ label, labelWithoutNodes = label, nodes, links }) =>
    JSON.stringify([
      labelWithoutNodes,
      nodes.map(id => String(numberOf(id))).toSorted(),
      links.map(link => link.map(numberOf).join()).toSorted(),
    ]),
  )
  return [ids.length, ...keys.toSorted()].join()
}

/** Like `pictureKey`, with the labels, which name the nodes of an intermittent fault even while it is off. */
const exactKey = (cluster: FaultyCluster): string =>
  [pictureKey(cluster), ...cluster.faults.map(({ label }) => label).toSorted()].join()

/** Like `pictureKey`, with the nodes ordered by how the faults affect them instead of by name. */
function shapeKey(cluster: FaultyCluster): string {
  const effectsOn = (id: NodeId): string =>
    cluster.faults
      .map(({ nodes, links }) => [
        nodes.includes(id),
        ...[0, 1].map(end => links.filter(link => link[end] === id).length),
      ])
      .join()
  return pictureKey({ ...cluster, ids: cluster.ids.toSorted((a, b) => effectsOn(a).localeCompare(effectsOn(b))) })
}

/**
 * Returns the largest groups in the order of their clusters, so that two pictures do not swap places when one outgrows
 * the other. Clusters without faults, or beyond the last picture, are in none.
 */
export function groupByFaults(clusters: readonly FaultyCluster[]): FaultGroup[] {
  const faulty = clusters.filter(({ faults }) => faults.length > 0)
  const exact = groupBy(faulty, exactKey)
  const groups = [...(exact.size <= PICTURES_MAX ? exact : groupBy(faulty, shapeKey)).values()]
  const largest = groups.toSorted((a, b) => b.length - a.length).slice(0, PICTURES_MAX)
  return groups
    .filter(members => largest.includes(members))
    .map(members => ({
      ids: members[0]?.ids ?? [],
      faults: members[0]?.faults ?? [],
      names: members.map(({ name }) => name),
      areNodesNamed: new Set(members.map(exactKey)).size === 1,
    }))
}

const CAPTION_NAMES_MAX = 3
const LABELS_MAX = 4

/** Of too many labels, that of a fault without a mark is left out first, and that of a partition last. */
const prominenceOf = ({ mark }: DrawnFault): number => (mark === 'partition' ? 2 : Number(mark !== 'none'))

function GroupFigure({ group, total }: { group: FaultGroup; total: number }) {
  const { names, faults, areNodesNamed } = group
  const typeByLabel = new Map(
    faults
      .toSorted((a, b) => prominenceOf(a) - prominenceOf(b))
      .map(({ type, label, labelWithoutNodes = label }) => [areNodesNamed ? label : labelWithoutNodes, type]),
  )
  const count = names.length
  return (
    <figure>
      <figcaption>
        <b>
          {count === total
            ? t.inAll({ total })
            : count <= CAPTION_NAMES_MAX
              ? t.inNamed({ names })
              : t.inSome({ count, total })}
        </b>{' '}
        {!areNodesNamed && <span>{t.nodesDiffer}</span>}
      </figcaption>
      <FaultPicture {...group} />
      <ul>
        {[...typeByLabel].slice(-LABELS_MAX).map(([label, type]) => (
          <li key={label}>
            <Icon name={faultIcon(type)} /> {label}
          </li>
        ))}
        {typeByLabel.size > LABELS_MAX && <li>{t.more({ count: typeByLabel.size - LABELS_MAX })}</li>}
      </ul>
    </figure>
  )
}

/** Shows the running faults on pictures that each say for which clusters they hold, beside the clients served. */
export function RunningFaults({ mission, clusters }: { mission: Mission; clusters: readonly ProjectorCluster[] }) {
  const located = clusters.map(({ name, seats, faults = [] }): FaultyCluster => {
    const ids = nodeIds(nodeCountOf(mission, seats.length))
    return { name, ids, faults: faults.map(fault => locateFault(fault, ids)) }
  })
  const groups = groupByFaults(located)
  const undrawn = located.filter(
    ({ name, faults }) => faults.length > 0 && !groups.some(({ names }) => names.includes(name)),
  )
  // Where the pictures leave open which nodes a cluster's faults are on, its own row says so.
  const isPlain =
    undrawn.length === 0 &&
    groups.every(
      ({ areNodesNamed, names }) =>
        areNodesNamed && (names.length === clusters.length || names.length <= CAPTION_NAMES_MAX),
    )
  const notes = located.map(({ faults }) =>
    faults.flatMap(({ label, labelWithoutNodes }) => (labelWithoutNodes === undefined ? [] : label)).join(', '),
  )
  return (
    <div class="projector-faults">
      <ServedShares clusters={clusters} notes={isPlain ? [] : notes} columnsMax={1} />
      <section aria-label={t.title} style={{ '--pictures': Math.max(1, groups.length) }}>
        {groups.length === 0 && <h2>{t.none}</h2>}
        {groups.map((group, index) => (
          <GroupFigure key={index} group={group} total={clusters.length} />
        ))}
        {undrawn.length > 0 && <p>{t.undrawn({ count: undrawn.length })}</p>}
      </section>
    </div>
  )
}

// Draws a cluster with its running faults, with the marks of the instructor's stage. It shows no state of a node.
// Lengths are in the units of the view box, whose origin is its centre.

const BOX = { width: 560, height: 460 }
/** How far the outermost nodes are from the centre. */
const REACH = { x: 220, y: 170 }
/** The size of the instructor's stage on a laptop, in CSS pixels. */
const STAGE = { width: 780, height: 370 }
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

interface PlacedNode extends Point {
  id: NodeId
}

/** Places the nodes and the lines between their groups as the instructor's stage does, scaled to fill the picture. */
export function placeNodes(ids: readonly NodeId[], partitions: readonly StagePartition[]) {
  const positions = layoutNodes({ nodes: ids.map(id => ({ id })), partitions }, STAGE.width, STAGE.height)
  const scale = (axis: keyof Point, value: number): number => {
    const values = Object.values(positions).map(position => position[axis])
    const min = Math.min(...values)
    const span = Math.max(...values) - min
    return span < 1 ? 0 : REACH[axis] * ((2 * (value - min)) / span - 1)
  }
  const nodes = Object.entries(positions).map(([id, { x, y }]): PlacedNode => ({
    id,
    x: scale('x', x),
    y: scale('y', y),
  }))
  const lines = computePartitionLines(partitions, positions, STAGE.width, STAGE.height).filter(
    // With a bridge or a one-way partition some messages cross, so their links are marked one by one.
    ({ isBetweenGroups, oneWay, sides }) => isBetweenGroups && !oneWay && sides.flat().length === ids.length,
  )
  const xsOf = (side: readonly NodeId[]): number[] => nodes.filter(({ id }) => side.includes(id)).map(({ x }) => x)
  return {
    nodes,
    lineXs: lines.map(({ sides: [left, right] }) => (Math.max(...xsOf(left)) + Math.min(...xsOf(right))) / 2),
    isAcross: (a: NodeId, b: NodeId): boolean => isLinkPartitioned(lines, a, b),
  }
}

function PartitionLine({ x }: { x: number }) {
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
function FaultPicture({ ids, faults, areNodesNamed }: FaultGroup) {
  const { nodes, lineXs, isAcross } = placeNodes(
    ids,
    faults.flatMap(({ partitions }) => partitions),
  )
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
      {lineXs.map(x => (
        <PartitionLine key={x} x={x} />
      ))}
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
