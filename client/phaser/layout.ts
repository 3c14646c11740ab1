import { findGrouping, layOutGroups, SIDE_LABEL_PX } from './groups.ts'
import type {
  NodePosition,
  StagePartition,
  StageNode,
  StageScene,
  NodePositions,
  Point,
  PartitionSides,
} from './scene.ts'

/** The smallest half-width of the ellipse that may remain between labels at its sides. */
const LABELLED_REACH_PX_MIN = 170
/** The height of a label of two lines. */
const LABEL_HEIGHT_PX = 36

interface LaidOutScene {
  nodes: readonly Pick<StageNode, 'id'>[]
  partitions?: readonly StagePartition[]
}

/** Tests whether a partition is opening or healing, so that nodes are on their way. */
export const isSliding = ({ partitions }: StageScene): boolean => partitions.some(({ progress }) => progress < 1)

/** Returns the scene for reduced motion, in which partitions open at once. */
export const withoutSliding = (scene: StageScene): StageScene => ({
  ...scene,
  partitions: scene.partitions.map(partition => ({ ...partition, progress: 1 })),
})

/**
 * Computes the node positions, in CSS pixels. A partition moves the nodes into groups, and they slide there and back as
 * it opens and heals. The result depends only on the scene and the size, so a replay can run backwards.
 */
export function layoutNodes({ nodes, partitions = [] }: LaidOutScene, width: number, height: number): NodePositions {
  const connected = layOutConnected(nodes, width, height)
  const r = Object.values(connected)[0]?.r
  if (partitions.length === 0 || r === undefined) return connected
  const ids = nodes.map(({ id }) => id)
  const layOutWith = (some: readonly StagePartition[]): NodePositions => {
    const grouping = findGrouping(ids, some, width)
    return grouping === null ? connected : layOutGroups(grouping, r, height)
  }
  const before = layOutWith(partitions.filter(({ progress }) => progress >= 1))
  const progress = Math.min(...partitions.map(partition => partition.progress))
  const eased = progress * progress * (3 - 2 * progress)
  return Object.fromEntries(
    Object.entries(layOutWith(partitions)).map(([id, to]) => {
      const from = before[id] ?? to
      const nearer = eased < 0.5 ? from : to
      return [id, { ...nearer, x: from.x + (to.x - from.x) * eased, y: from.y + (to.y - from.y) * eased }]
    }),
  )
}

/** Places the nodes of a cluster without partitions on an ellipse, in the given order. */
function layOutConnected(nodes: LaidOutScene['nodes'], width: number, height: number): NodePositions {
  const base = Math.max(12, Math.min(width / 7, height / 7))
  // Labels hang below nodes, so shift the ellipse up a little.
  const labelPx = Math.max(24, 54 - base * 0.55)
  const center = { x: width / 2, y: height * 0.47 }
  const r = Math.min(30, base * 0.5) * (nodes.length > 8 ? 0.75 : 1)
  const reach = { x: Math.max(r * 2, width / 2 - r * 2.6 - 28), y: Math.max(r * 2, height / 2 - r * 2 - labelPx) }
  // Two nodes go left and right. No node is directly above another, because its label would cover that node on a short
  // stage.
  const phase = nodes.length === 2 ? 0 : nodes.length > 4 ? 0.25 : 0.5
  // With more than five, the nodes at either end are too close for a label between them.
  const labelledReachPx = width / 2 - SIDE_LABEL_PX - r * 1.3 - 12
  const hasSideLabels = nodes.length > 5 && labelledReachPx >= LABELLED_REACH_PX_MIN
  return Object.fromEntries(
    nodes.map(({ id }, index): [string, NodePosition] => {
      const angle = (Math.PI * 2 * (index + phase)) / nodes.length - Math.PI
      const x = center.x + Math.cos(angle) * Math.min(hasSideLabels ? labelledReachPx : reach.x, 340)
      const y = center.y + Math.sin(angle) * Math.min(reach.y, 230)
      const isAtSide = Math.abs(Math.cos(angle)) > 0.4
      return [id, { x, y, r, ...(hasSideLabels && isAtSide && { labelSide: x < center.x ? 'left' : 'right' }) }]
    }),
  )
}

/** Returns how wide the label below a node may be without touching that of a node at about the same height. */
export function labelWidthPxOf(own: NodePosition, positions: NodePositions): number {
  const beside = Object.values(positions).filter(
    other => other !== own && other.labelSide === undefined && Math.abs(other.y - own.y) < LABEL_HEIGHT_PX,
  )
  return Math.min(...beside.map(other => Math.abs(other.x - own.x)))
}

/** Splits the nodes by an infinite line through two points. Returns null if they are all on one side. */
export function sidesOfLine(positions: NodePositions, from: Point, to: Point): PartitionSides | null {
  const sides: PartitionSides = [[], []]
  for (const [id, position] of Object.entries(positions)) {
    const cross = (to.x - from.x) * (position.y - from.y) - (to.y - from.y) * (position.x - from.x)
    sides[cross < 0 ? 0 : 1].push(id)
  }
  return sides[0].length > 0 && sides[1].length > 0 ? sides : null
}
