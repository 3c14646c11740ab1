// Decides how partitions are drawn. If they divide the cluster into two groups, one jagged line runs between these. Any
// other blocked link, as in a bridge, a ring or a split into three, gets a short line across it.

import type {
  Divide,
  NodePositions,
  PartitionLine,
  PartitionSides,
  Point,
  StagePartition,
  StageScene,
} from './scene.ts'

/** Upper limits on half the length of a line across one link: in px, and as a fraction of the link's length. */
const LINK_LINE_PX = 18
const LINK_LINE_FRACTION = 0.12

type Blocking = Pick<StagePartition, 'sides' | 'oneWay'>

const separates = ({ sides: [first, second] }: Blocking, a: string, b: string): boolean =>
  (first.includes(a) && second.includes(b)) || (first.includes(b) && second.includes(a))

/** Tests whether a partition or its line blocks the messages of `from` to `to`. */
export const blocks = (partition: Blocking, from: string, to: string): boolean =>
  separates(partition, from, to) && (!partition.oneWay || partition.sides[0].includes(from))

/** Tests whether the line between the groups blocks both directions of a link, which is then not drawn. */
export const isLinkPartitioned = (lines: readonly PartitionLine[], a: string, b: string): boolean =>
  lines.some(line => line.isBetweenGroups && !line.oneWay && line.progress > 0.5 && separates(line, a, b))

/** Returns the connected components of the network without the links that are blocked in both directions. */
export function findComponents(ids: readonly string[], partitions: readonly Blocking[]): string[][] {
  const isLinked = (a: string, b: string): boolean => !partitions.some(item => !item.oneWay && separates(item, a, b))
  return ids
    .reduce<string[][]>((components, id) => {
      const reached = components.filter(component => component.some(other => isLinked(id, other)))
      return [...components.filter(component => !reached.includes(component)), [...reached.flat(), id].toSorted()]
    }, [])
    .toSorted(bySizeAndName)
}

const bySizeAndName = (a: readonly string[], b: readonly string[]): number =>
  a.length - b.length || a.join().localeCompare(b.join())

/** Returns the two groups into which the partitions divide all nodes, the smaller first. Null if they do not. */
export function findGroups(ids: readonly string[], partitions: readonly Blocking[]): PartitionSides | null {
  const components = findComponents(ids, partitions)
  // A one-way partition leaves the network connected, but still has two sides.
  const groups = components.length === 1 && partitions.length === 1 ? (partitions[0]?.sides ?? []) : components
  const [first, second, third] = groups.toSorted(bySizeAndName)
  return first && second && !third && first.length + second.length === ids.length ? [first, second] : null
}

/** Computes the partition lines of a scene: one along `divide`, and one across every other blocked link. */
export function computePartitionLines(
  partitions: readonly StagePartition[],
  positions: NodePositions,
  divide: Divide | null,
): PartitionLine[] {
  const between = divide && lineBetweenGroups(partitions, divide)
  const linkLines = partitions.flatMap(partition =>
    partition.sides[0].flatMap(a =>
      partition.sides[1].flatMap(b =>
        between && separates(between, a, b) ? [] : (lineAcrossLink(partition, a, b, positions) ?? []),
      ),
    ),
  )
  return between ? [between, ...linkLines] : linkLines
}

function lineBetweenGroups(partitions: readonly StagePartition[], { groups, line }: Divide): PartitionLine | null {
  const [left, right] = groups
  const crossing = partitions.filter(item => separates(item, left[0] ?? '', right[0] ?? ''))
  const partition = crossing.find(item => !item.oneWay) ?? crossing[0]
  if (partition === undefined) return null
  const { oneWay, progress } = partition
  const common = { partition, oneWay, progress, isBetweenGroups: true }
  return oneWay && !partition.sides[0].includes(left[0] ?? '')
    ? { ...common, sides: [right, left], line: [line[1], line[0]] }
    : { ...common, sides: groups, line }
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
  const half = Math.min(LINK_LINE_PX, length * LINK_LINE_FRACTION)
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

/** Whether a group has enough running nodes for a quorum. */
export interface GroupQuorum {
  ids: readonly string[]
  hasQuorum: boolean
}

/**
 * Returns which groups have a quorum, the smallest group first. Returns none if the mission uses no quorums, or if
 * counting a group's nodes would mislead, because messages cross between groups or are blocked within one.
 */
export function computeGroupQuorums({
  nodes,
  partitions,
  quorumSize,
}: Pick<StageScene, 'nodes' | 'partitions' | 'quorumSize'>): GroupQuorum[] {
  const groups = findComponents(
    nodes.map(({ id }) => id),
    partitions,
  )
  const isBlockedWithin = (ids: readonly string[]): boolean =>
    partitions.some(partition => ids.some(a => ids.some(b => separates(partition, a, b))))
  if (quorumSize === undefined || groups.length < 2 || groups.some(isBlockedWithin)) return []
  const running = nodes.filter(({ state }) => state !== 'crashed' && state !== 'paused')
  return groups.map(ids => ({ ids, hasQuorum: running.filter(({ id }) => ids.includes(id)).length >= quorumSize }))
}
