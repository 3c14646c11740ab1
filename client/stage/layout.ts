import { findGrouping, layOutGroups } from './groups.ts'
import type { NodePosition, StagePartition, StageNode, StageScene } from './scene.ts'

/**
 * Smallest horizontal distance of a peer above or below the student's node, so that its labels do not cover that node.
 */
const LABEL_CLEARANCE_PX = 140
/**
 * A shorter or narrower student stage has no room for an ellipse of labelled nodes. Below `SHORT_STAGE_PX`, the
 * layout leaves room for one label line.
 */
const SHORT_STAGE_PX = 400
const NARROW_STAGE_PX = 560
/** Space for a node's timer ring, and for each line of its label. */
const ringPx = 10
const labelLinePx = 18

type LaidOutScene = Pick<StageScene, 'viewport' | 'isUnlabeled' | 'hasDrawing'> & {
  nodes: readonly Pick<StageNode, 'id' | 'own'>[]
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
export function layoutNodes(scene: LaidOutScene, width: number, height: number): Record<string, NodePosition> {
  const { nodes, partitions = [] } = scene
  const connected = layOutConnected(scene, width, height)
  const r = Object.values(connected)[0]?.r
  if (scene.viewport === 'student' || partitions.length === 0 || r === undefined) return connected
  const ids = nodes.map(({ id }) => id)
  const layOutWith = (some: readonly StagePartition[]): Record<string, NodePosition> => {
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

/**
 * Places the nodes of a cluster without partitions. In a student's view that node is at the centre, with its peers on
 * an ellipse in the given order. Otherwise all nodes are on one ellipse.
 */
function layOutConnected(scene: LaidOutScene, width: number, height: number): Record<string, NodePosition> {
  const positions: Record<string, NodePosition> = {}
  const ownNode = scene.viewport === 'student' ? scene.nodes.find(node => node.own) : undefined
  const ring = scene.nodes.filter(node => node !== ownNode)
  if (ownNode && scene.hasDrawing === true) return layOutAroundDrawing(ownNode, ring, width, height)
  const base = Math.max(12, Math.min(width / 7, height / 7))
  // Labels hang below nodes, so shift the ellipse up a little.
  const labelPx = scene.isUnlabeled === true ? 16 : ownNode ? 44 : Math.max(24, 54 - base * 0.55)
  const center = { x: width / 2, y: height * (ownNode ? 0.5 : scene.isUnlabeled === true ? 0.53 : 0.47) }
  if (ownNode) positions[ownNode.id] = { ...center, r: Math.min(66, base * 0.82) }
  const r = Math.min(ownNode ? 34 : 30, base * 0.5) * (ring.length > 8 ? 0.75 : 1)
  const reach = { x: Math.max(r * 2, width / 2 - r * 2.6 - 28), y: Math.max(r * 2, height / 2 - r * 2 - labelPx) }
  if (ownNode && ring.length <= 6 && (height < SHORT_STAGE_PX || width < NARROW_STAGE_PX))
    return {
      ...positions,
      ...layOutInRows(
        ring.map(({ id }) => id),
        ring.length > 4 ? r * 0.85 : r,
        width,
        height,
      ),
    }
  // Two nodes go left and right. With six peers, none is directly above or below the student's node. In the global view
  // no node is directly above another, because its label would cover that node on a short stage.
  const isStaggered = !ownNode && scene.isUnlabeled !== true && ring.length > 4
  const phase = ring.length === 2 || (ownNode && ring.length === 6) ? 0 : isStaggered ? 0.25 : 0.5
  ring.forEach((node, index) => {
    const angle = (Math.PI * 2 * (index + phase)) / ring.length - Math.PI
    const x = Math.cos(angle) * Math.min(reach.x, 340)
    const y = Math.sin(angle) * Math.min(reach.y, 230)
    // Push peers above and below the student's node sideways, so that their labels do not cover it.
    const offsetXMin = ownNode && ring.length <= 6 && Math.abs(y) > r ? Math.min(reach.x, LABEL_CLEARANCE_PX) : 0
    positions[node.id] = { x: center.x + Math.sign(x) * Math.max(Math.abs(x), offsetXMin), y: center.y + y, r }
  })
  return positions
}

/** Lays out peers on a small stage: above and below the centre on each side, with a third further out if needed. */
function layOutInRows(ids: readonly string[], r: number, width: number, height: number): Record<string, NodePosition> {
  const rowOffset = height / 2 - r - ringPx * 2 - labelLinePx * (height < SHORT_STAGE_PX ? 1 : 2)
  const near = width * (ids.length > 4 ? 0.21 : 0.28)
  const far = Math.max(near + r * 2, width / 2 - r * 2.6 - 28)
  // Clockwise from the left, as on the ellipse. Two peers go left and right, and three leave one corner free.
  const slots = [
    [-1, 0],
    [-1, -1],
    [1, -1],
    [1, 0],
    [1, 1],
    [-1, 1],
  ] as const
  const slotIndexes = { 2: [0, 3], 3: [1, 3, 5], 4: [1, 2, 4, 5], 5: [1, 2, 3, 4, 5] }[ids.length] ?? [0, 1, 2, 3, 4, 5]
  return Object.fromEntries(
    ids.map((id, index) => {
      const [side, row] = slots[slotIndexes[index] ?? 0] ?? slots[0]
      return [id, { x: width / 2 + side * (row === 0 ? Math.min(far, 340) : near), y: height / 2 + row * rowOffset, r }]
    }),
  )
}

/**
 * Below `height` or `width`, a stage with a mission's drawing uses smaller nodes with one label line. Below the height
 * `unlabeled` it omits the labels, to keep the drawing readable.
 */
const FRAMED_BREAKPOINTS_PX = { height: 540, width: 680, unlabeled: 350 }

/**
 * Computes the geometry of a stage with a drawing: the peers' radius, the y of both rows of nodes, and the area between
 * them.
 */
export function computeDrawingFrame(width: number, height: number) {
  const isSmall = height < FRAMED_BREAKPOINTS_PX.height || width < FRAMED_BREAKPOINTS_PX.width
  const r = isSmall ? 17 : 25
  const isUnlabeled = height < FRAMED_BREAKPOINTS_PX.unlabeled
  const belowPx = r + ringPx + (isUnlabeled ? 0 : labelLinePx * (isSmall ? 1 : 2) + 12)
  const upperY = r + ringPx + 2
  const lowerY = height - belowPx - (isSmall ? 0 : 8)
  const top = upperY + belowPx
  return {
    r,
    upperY,
    lowerY,
    drawing: { top, width: width - 20, height: lowerY - r - ringPx * (isUnlabeled ? 1 : 2) - top },
  }
}

/**
 * Places two peers in the upper corners and the others beside the student's node at the bottom, clockwise as on the
 * ellipse.
 */
function layOutAroundDrawing(
  ownNode: { id: string },
  peers: readonly { id: string }[],
  width: number,
  height: number,
): Record<string, NodePosition> {
  const { r, upperY, lowerY } = computeDrawingFrame(width, height)
  const far = Math.min(width * 0.385, 480)
  const positionOf = ({ side, isAbove }: PeerPosition): NodePosition => ({
    x: width / 2 + side * far,
    y: isAbove ? upperY : lowerY,
    r,
  })
  return Object.fromEntries([
    [ownNode.id, { x: width / 2, y: lowerY - r * 0.15, r: r * 1.3 }],
    ...peers.map(({ id }, index) => [id, positionOf(peerPosition(index, peers.length))]),
  ])
}

/** Splits the nodes by an infinite line through two points. Returns null if they are all on one side. */
export function sidesOfLine(
  positions: Record<string, NodePosition>,
  from: { x: number; y: number },
  to: { x: number; y: number },
): [string[], string[]] | null {
  const sides: [string[], string[]] = [[], []]
  for (const [id, position] of Object.entries(positions)) {
    const cross = (to.x - from.x) * (position.y - from.y) - (to.y - from.y) * (position.x - from.x)
    sides[cross < 0 ? 0 : 1].push(id)
  }
  return sides[0].length > 0 && sides[1].length > 0 ? sides : null
}

/** A peer's position on the stage. `side` runs from -1 (left) to 1 (right). The own node is below, at 0. */
interface PeerPosition {
  side: number
  isAbove: boolean
}

/** Returns the position of peer `index` out of `count`: two above and the others below, clockwise. */
function peerPosition(index: number, count: number): PeerPosition {
  const above = [-1, 1].map(side => ({ side, isAbove: true }))
  const below = (count > 4 ? [1, 0.52, -0.52, -1] : count > 3 ? [1, -1] : [-1]).map(side => ({ side, isAbove: false }))
  const positions = count > 5 ? [...below.slice(-1), ...above, ...below] : [...above, ...below]
  return positions[index] ?? { side: 0, isAbove: true }
}
