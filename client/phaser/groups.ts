// Arranges a partitioned cluster. Nodes that can still reach each other stand together, the smallest group on the
// left, with one jagged partition line between neighbouring groups. A blocked link that no such line crosses, as in a
// ring, gets a short line of its own.

import type { NodePosition, NodePositions, Point, StagePartition, StageScene } from './scene.ts'
import { sumBy } from '#shared/util/arithmetic.ts'

/** More groups than this do not fit side by side. */
const GROUPS_MAX = 3
/** Space above the groups for the partition's label, and below them for the captions. */
const HEAD_ROOM_PX = 30
const FOOT_ROOM_PX = 34
/** Width of a label beside a node, and height of one below it. */
export const SIDE_LABEL_PX = 132
const LABEL_BELOW_PX = 52
/** Smallest distance between a node and the middle of a partition line. */
const PARTITION_LINE_CLEARANCE_PX = 44
const PARTITION_LINE_WIDTH_PX = 32
/** On a wide stage a group stays this close to its partition line. */
const GROUP_WIDTH_PX_MAX = 480
/** How far the ends of a column of three or more bend towards the other column, in radii. In a line, links overlap. */
const COLUMN_BEND_RADII = 1.4
/** Upper limits on half the length of a line across one link: in px, and as a fraction of the link's length. */
const LINK_PARTITION_LINE_PX = 30
const LINK_PARTITION_LINE_FRACTION = 0.16

/** A group of nodes and the horizontal range that it occupies. */
interface Group {
  ids: readonly string[]
  left: number
  right: number
}

export interface Grouping {
  groups: readonly Group[]
  /** The node that still reaches both groups, or null. It stands above the partition line. */
  bridge: string | null
}

/** A drawn partition line and the nodes that it separates. A one-way line blocks the first side's messages. */
export interface PartitionLine extends Pick<StagePartition, 'oneWay' | 'progress'> {
  partition: StagePartition
  sides: readonly [readonly string[], readonly string[]]
  line: readonly [Point, Point]
  isBetweenGroups: boolean
}

const separates = ({ sides: [first, second] }: Pick<PartitionLine, 'sides'>, a: string, b: string): boolean =>
  (first.includes(a) && second.includes(b)) || (first.includes(b) && second.includes(a))

/** Tests whether a partition line between groups blocks both directions of a link. */
export const isLinkPartitioned = (partitionLines: readonly PartitionLine[], a: string, b: string): boolean =>
  partitionLines.some(
    partitionLine =>
      partitionLine.isBetweenGroups &&
      !partitionLine.oneWay &&
      partitionLine.progress > 0.5 &&
      separates(partitionLine, a, b),
  )

/** Returns the connected components of the network without the links that are blocked in both directions. */
function findComponents(ids: readonly string[], partitions: readonly StagePartition[]): string[][] {
  const isLinked = (a: string, b: string): boolean => !partitions.some(item => !item.oneWay && separates(item, a, b))
  return ids.reduce<string[][]>((components, id) => {
    const reached = components.filter(component => component.some(other => isLinked(id, other)))
    return [...components.filter(component => !reached.includes(component)), [...reached.flat(), id].toSorted()]
  }, [])
}

/** Divides the nodes into groups across a stage, or returns null if the partitions do not divide them that simply. */
export function findGrouping(
  ids: readonly string[],
  partitions: readonly StagePartition[],
  width: number,
): Grouping | null {
  const components = findComponents(ids, partitions)
  // A one-way partition and a bridge leave the network connected, but still have two sides.
  const members = components.length === 1 && partitions.length === 1 ? (partitions[0]?.sides ?? []) : components
  const [bridge = null, ...others] = ids.filter(id => !members.some(group => group.includes(id)))
  if (members.length < 2 || members.length > GROUPS_MAX || others.length > 0) return null
  // A group with two columns is a little wider.
  const weightOf = (group: readonly string[]): number => (group.length > 2 ? 5 : 4)
  const unitPx = width / sumBy(members, weightOf)
  let right = 0
  const groups = members
    .toSorted((a, b) => a.length - b.length || a.join().localeCompare(b.join()))
    .map(group => ({ ids: group, left: right, right: (right += weightOf(group) * unitPx) }))
  return { groups, bridge }
}

/** Places grouped nodes of radius `r`. */
export function layOutGroups({ groups, bridge }: Grouping, r: number, height: number): NodePositions {
  const positions = groups.flatMap((group, index) =>
    layOutGroup(group, index === 0 ? 'left' : 'right', index === 0 || index === groups.length - 1, r, height),
  )
  if (bridge !== null) positions.push([bridge, { x: groups[0]?.right ?? 0, y: HEAD_ROOM_PX + r * 1.6, r }])
  return Object.fromEntries(positions)
}

/** Places a group in one or two columns. If there is room, the outer column has its labels on the side `outward`. */
function layOutGroup(
  { ids, left, right }: Group,
  outward: 'left' | 'right',
  isAtEdge: boolean,
  r: number,
  height: number,
): [string, NodePosition][] {
  const width = Math.min(right - left, GROUP_WIDTH_PX_MAX)
  const inner = ids.slice(0, ids.length > 2 ? Math.floor(ids.length / 2) : 0)
  const outer = ids.slice(inner.length)
  const labelledOffset = width - SIDE_LABEL_PX - r * 1.3 - 12
  const neededPx = PARTITION_LINE_CLEARANCE_PX + r + (inner.length > 0 ? SIDE_LABEL_PX : 0)
  const hasSideLabels = isAtEdge && outer.length > 1 && labelledOffset >= neededPx
  const plainOffset = width * (inner.length > 0 ? 0.76 : 0.52)
  const column = (members: readonly string[], offset: number, bendPx: number, labelSide?: 'left' | 'right') =>
    members.map((id, row): [string, NodePosition] => {
      const rowPx = (height - HEAD_ROOM_PX - FOOT_ROOM_PX) / members.length
      const liftPx = labelSide === undefined ? Math.max(0, Math.min(LABEL_BELOW_PX / 3, rowPx / 2 - r * 1.5)) : 0
      const bentOffset = offset + (members.length > 2 ? bendPx * ((2 * row) / (members.length - 1) - 1) ** 2 : 0)
      const x = outward === 'left' ? right - bentOffset : left + bentOffset
      return [id, { x, y: HEAD_ROOM_PX + (row + 0.5) * rowPx - liftPx, r, ...(labelSide && { labelSide }) }]
    })
  const bendPx = r * COLUMN_BEND_RADII
  const innerOffset = Math.max(PARTITION_LINE_CLEARANCE_PX + r, width * 0.26 - (inner.length > 2 ? bendPx : 0))
  return [
    ...column(inner, innerOffset, bendPx),
    ...(hasSideLabels ? column(outer, labelledOffset, -bendPx, outward) : column(outer, plainOffset, -bendPx)),
  ]
}

/** Computes the partition lines of a scene: one between neighbouring groups, one across every other blocked link. */
export function computePartitionLines(
  partitions: readonly StagePartition[],
  positions: NodePositions,
  width: number,
  height: number,
): PartitionLine[] {
  const { groups = [], bridge = null } = findGrouping(Object.keys(positions), partitions, width) ?? {}
  const bridgePosition = bridge === null ? undefined : positions[bridge]
  const top = HEAD_ROOM_PX + (bridgePosition === undefined ? 0 : bridgePosition.r * 2.6 + LABEL_BELOW_PX + 8)
  const groupLines = groups.slice(0, -1).flatMap(({ ids, right: x }, index): PartitionLine[] => {
    const before = groups.slice(0, index + 1).flatMap(group => group.ids)
    const after = groups.slice(index + 1).flatMap(group => group.ids)
    // Of two partitions, the line belongs to the one that blocks more of the links across it.
    const countBlocked = (item: StagePartition): number =>
      before.flatMap(a => after.filter(b => separates(item, a, b))).length
    const crossing = partitions
      .filter(item => separates(item, ids[0] ?? '', after[0] ?? ''))
      .toSorted((a, b) => countBlocked(b) - countBlocked(a))
    const partition = crossing.find(item => !item.oneWay) ?? crossing[0]
    if (partition === undefined) return []
    const { oneWay, progress } = partition
    const common = { partition, oneWay, progress, isBetweenGroups: true }
    const ends = [top, height].map(y => ({ x, y })) as [Point, Point]
    return oneWay && !partition.sides[0].includes(ids[0] ?? '')
      ? [{ ...common, sides: [after, before], line: [ends[1], ends[0]] }]
      : [{ ...common, sides: [before, after], line: ends }]
  })
  const linkLines = partitions.flatMap(partition =>
    partition.sides[0].flatMap(a =>
      partition.sides[1].flatMap(b =>
        groupLines.some(partitionLine => separates(partitionLine, a, b))
          ? []
          : (lineAcrossLink(partition, a, b, positions) ?? []),
      ),
    ),
  )
  return [...groupLines, ...linkLines]
}

function lineAcrossLink(
  partition: StagePartition,
  a: string,
  b: string,
  positions: NodePositions,
): PartitionLine | null {
  const from = positions[a]
  const to = positions[b]
  if (!from || !to) return null
  const length = Math.hypot(to.x - from.x, to.y - from.y) || 1
  const half = Math.min(LINK_PARTITION_LINE_PX, length * LINK_PARTITION_LINE_FRACTION)
  const pointAt = (offset: number): Point => ({
    x: (from.x + to.x) / 2 + ((to.y - from.y) / length) * offset,
    y: (from.y + to.y) / 2 + ((from.x - to.x) / length) * offset,
  })
  const { oneWay, progress } = partition
  return {
    partition,
    oneWay,
    progress,
    isBetweenGroups: false,
    sides: [[a], [b]],
    line: [pointAt(-half), pointAt(half)],
  }
}

/** Whether a group has enough running nodes for a quorum. `x` is its middle, and `width` is clear of the lines. */
export interface GroupQuorum {
  ids: readonly string[]
  x: number
  width: number
  hasQuorum: boolean
}

/**
 * Returns which groups have a quorum. Returns none if the mission uses no quorums, or if counting a group's nodes would
 * mislead, because messages cross between groups or are blocked within one.
 */
export function computeGroupQuorums(
  { nodes, partitions, quorumSize }: Pick<StageScene, 'nodes' | 'partitions' | 'quorumSize'>,
  partitionLines: readonly PartitionLine[],
  width: number,
): GroupQuorum[] {
  const ids = nodes.map(({ id }) => id)
  const grouping = findGrouping(ids, partitions, width)
  const isClean = partitionLines.every(partitionLine => partitionLine.isBetweenGroups && !partitionLine.oneWay)
  if (quorumSize === undefined || grouping === null || grouping.bridge !== null || !isClean) return []
  const running = nodes.filter(({ state }) => state !== 'crashed' && state !== 'paused')
  return grouping.groups.map(group => ({
    ids: group.ids,
    x: (group.left + group.right) / 2,
    width: group.right - group.left - PARTITION_LINE_WIDTH_PX,
    hasQuorum: running.filter(({ id }) => group.ids.includes(id)).length >= quorumSize,
  }))
}
