// Places the nodes of a cluster. They stand on an ellipse, so all links run inside it and the labels can stand outside.
// A partition into two groups makes each an arc, and moves the arcs apart. The result depends only on the scene and the
// size, so a replay can run backwards.

import { clamp } from '#shared/util/arithmetic.ts'
import { placeLabels } from './node-labels.ts'
import { computePartitionLines, findComponents, findGroups } from './partitions.ts'
import type {
  Divide,
  NodePositions,
  PartitionSides,
  Point,
  SceneLayout,
  Size,
  StagePartition,
  StageScene,
} from './scene.ts'
import { distancePx } from './stroke.ts'

/** The room for labels at either side. It is a quarter of the width up to `amplePx`, and beyond that a fifth. */
const LABEL_MARGIN = { minPx: 76, amplePx: 112, maxPx: 136 }
/** In a larger cluster, the highest and lowest nodes need this room for a label that clears their links. */
const EDGE_PX = 52
const RADIUS_PX = { min: 11, max: 30 }
/** The least distance between two nodes, in radii. */
const SPACING_RADII_MIN = 3.1
/** On a flatter ellipse, the links of the nodes at either end would almost coincide. */
const ASPECT_MAX = 1.8
const HALF_HEIGHT_PX_MAX = 220
/** How far a group's nearest node is from the partition line. The node's radius is added to `min`. */
const LINE_DISTANCE_PX = { min: 46, wanted: 130 }
/** The height of the captions under two groups, and the least height of a picture that has them. */
export const CAPTION_PX = 32
const CAPTIONED_HEIGHT_PX_MIN = 240
const PACKET_PX = { perRadius: 0.65, min: 11, max: 17 }
const CACHED_MAX = 16

type LaidOutScene = Pick<StageScene, 'partitions' | 'quorumSize'> & { nodes: readonly { id: string }[] }
type Centres = [id: string, centre: Point][]
type Arrangement = Omit<SceneLayout, 'partitionLines'>

/** Tests whether a partition is opening or healing, so that nodes are on their way. */
export const isSliding = ({ partitions }: Pick<StageScene, 'partitions'>): boolean =>
  partitions.some(({ progress }) => progress < 1)

/** Returns the scene for reduced motion, in which partitions open at once. */
export const withoutSliding = (scene: StageScene): StageScene => ({
  ...scene,
  partitions: scene.partitions.map(partition => ({ ...partition, progress: 1 })),
})

/** Lays out a scene. Nodes slide into their groups and back as a partition opens and heals. */
export function layOutScene(scene: LaidOutScene, size: Size): SceneLayout {
  const { partitions } = scene
  const after = arrange(scene, size)
  const before = arrange({ ...scene, partitions: partitions.filter(({ progress }) => progress >= 1) }, size)
  const progress = Math.min(1, ...partitions.map(partition => partition.progress))
  const eased = progress * progress * (3 - 2 * progress)
  const nearer = eased < 0.5 ? before : after
  const positions = Object.fromEntries(
    Object.entries(nearer.positions).map(([id, position]) => {
      const from = before.positions[id] ?? position
      const to = after.positions[id] ?? position
      return [id, { ...position, x: from.x + (to.x - from.x) * eased, y: from.y + (to.y - from.y) * eased }]
    }),
  )
  return { ...nearer, positions, partitionLines: computePartitionLines(partitions, positions, after.divide) }
}

/** Recent arrangements. The stage needs one at every poll, and placing the labels takes some milliseconds. */
const cached = new Map<string, Arrangement>()

/** Arranges a scene as if its partitions were fully open. */
function arrange({ nodes, partitions, quorumSize }: LaidOutScene, { width, height }: Size): Arrangement {
  const ids = nodes.map(({ id }) => id)
  const wantsCaptions = quorumSize !== undefined && height >= CAPTIONED_HEIGHT_PX_MIN
  const key = JSON.stringify([
    ids,
    partitions.map(({ sides, oneWay }) => [sides, oneWay]),
    wantsCaptions,
    width,
    height,
  ])
  if (cached.size > CACHED_MAX) cached.clear()
  const arrangement = cached.get(key) ?? computeArrangement(ids, partitions, wantsCaptions, { width, height })
  cached.set(key, arrangement)
  return arrangement
}

function computeArrangement(
  ids: readonly string[],
  partitions: readonly StagePartition[],
  wantsCaptions: boolean,
  size: Size,
): Arrangement {
  const groups = findGroups(ids, partitions)
  const hasCaptions = wantsCaptions && groups !== null && partitions.some(({ oneWay }) => !oneWay)
  const frame = frameOf(ids.length, size, hasCaptions)
  const { centres, divide } = groups
    ? placeOnArcs(groups, frame)
    : { centres: placeOnEllipse(orderOnEllipse(ids, partitions), frame), divide: null }
  const spacingPx = Math.min(
    ...centres.flatMap(([, a], index) => centres.slice(index + 1).map(([, b]) => distancePx(a, b))),
  )
  const r = Math.floor(clamp(spacingPx / SPACING_RADII_MIN, RADIUS_PX.min, frame.r))
  const positions: NodePositions = Object.fromEntries(
    centres.toSorted(([a], [b]) => ids.indexOf(a) - ids.indexOf(b)).map(([id, centre]) => [id, { ...centre, r }]),
  )
  const packetPx = Math.round(clamp(r * PACKET_PX.perRadius, PACKET_PX.min, PACKET_PX.max))
  const partitionLines = computePartitionLines(partitions, positions, divide)
  const labels = placeLabels({ positions, partitionLines, packetPx }, frame)
  return { positions, labels, packetPx, divide, hasCaptions }
}

/** The part of the picture that is free for nodes and labels. */
interface Frame extends Size {
  /** The largest radius of a node. */
  r: number
  /** The distance between the outermost nodes' centres and the frame's sides. */
  marginPx: number
  middleY: number
  /** How far the nodes' centres reach above and below the middle. */
  halfHeight: number
}

function frameOf(count: number, { width, height: fullHeight }: Size, hasCaptions: boolean): Frame {
  const height = fullHeight - (hasCaptions ? CAPTION_PX : 0)
  const { minPx, amplePx, maxPx } = LABEL_MARGIN
  const labelPx = clamp(width / 4, minPx, clamp(width / 5, amplePx, maxPx))
  const sidePx = Math.min(fullHeight, width - 2 * labelPx)
  const r = clamp((0.21 * sidePx) / Math.sqrt(Math.max(4, count)), RADIUS_PX.min, RADIUS_PX.max)
  // A leader's flag stands above its node, and a badge hangs below.
  const edgePx = count > 4 ? Math.min(EDGE_PX, height / 5.4) : 0
  const top = Math.max(edgePx, r * 1.7 + 4)
  const bottom = Math.max(edgePx, r + 16)
  const halfHeight = clamp((height - top - bottom) / 2, r, HALF_HEIGHT_PX_MAX)
  return { width, height, r, marginPx: labelPx + r, middleY: (height + top - bottom) / 2, halfHeight }
}

/** Puts the nodes that can still reach each other side by side. */
function orderOnEllipse(ids: readonly string[], partitions: readonly StagePartition[]): readonly string[] {
  const components = findComponents(ids, partitions)
  return components.length === 1 ? ids : components.toSorted((a, b) => a.join().localeCompare(b.join())).flat()
}

/** Returns the points of a circle at some angles, stretched to fill a box from -1 to 1. */
function spreadOverBox(angles: readonly number[]): Point[] {
  const stretch = (values: number[]): number[] => {
    const [min, max] = [Math.min(...values), Math.max(...values)]
    return values.map(value => (max - min < 1e-9 ? 0 : (2 * (value - min)) / (max - min) - 1))
  }
  const ys = stretch(angles.map(angle => Math.sin(angle)))
  return stretch(angles.map(angle => Math.cos(angle))).map((x, index) => ({ x, y: ys[index] ?? 0 }))
}

/** Places the nodes clockwise from the left. None is at the very top or bottom, where a label has the least room. */
function placeOnEllipse(ids: readonly string[], { width, r, marginPx, middleY, halfHeight }: Frame): Centres {
  const halfWidth = clamp(width / 2 - marginPx, 2 * r, halfHeight * ASPECT_MAX)
  const reachY = Math.min(halfHeight, halfWidth * ASPECT_MAX)
  const phase = ids.length % 4 === 0 ? 0.5 : 0
  return spreadOverBox(ids.map((_, index) => Math.PI * (1 + (2 * (index + phase)) / ids.length))).map(
    ({ x, y }, index) => [ids[index] ?? '', { x: width / 2 + x * halfWidth, y: middleY + y * reachY }],
  )
}

/** Places each group on an arc that opens towards the partition line. */
function placeOnArcs(groups: PartitionSides, frame: Frame): { centres: Centres; divide: Divide } {
  const { width, height, r, middleY, halfHeight } = frame
  const [left, right] = groups
  // An arc must be deep enough for the link between its ends to pass its other nodes, and deeper to hold many.
  const depthOf = ({ length }: readonly string[]): number =>
    length < 3 ? 0 : halfHeight * Math.min(1.6, (length - 1) * 0.36)
  const depthsPx = depthOf(left) + depthOf(right)
  const neededPx = 2 * (r + LINE_DISTANCE_PX.min) + depthsPx
  // If the width is short, the labels of one or two nodes go above and below them.
  const isCrowded = left.length < 3 && width - 2 * frame.marginPx < neededPx * 0.9
  const leftMarginPx = isCrowded ? frame.marginPx * 0.45 : frame.marginPx
  const freePx = width - leftMarginPx - frame.marginPx
  const lineDistancePx = clamp((freePx - depthsPx) / 2, r + LINE_DISTANCE_PX.min, LINE_DISTANCE_PX.wanted)
  const depthScale = clamp((freePx - 2 * lineDistancePx) / (depthsPx || 1), 0, 1)
  const [leftDepthPx = 0, rightDepthPx = 0] = groups.map(group =>
    group.length < 3 ? 0 : Math.max(2.6 * r, depthOf(group) * depthScale),
  )
  const sparePx = freePx - 2 * lineDistancePx - leftDepthPx - rightDepthPx
  const lineX = leftMarginPx + sparePx / 2 + leftDepthPx + lineDistancePx

  const placeGroup = (ids: readonly string[], direction: 1 | -1, depthPx: number): Centres => {
    const step = Math.PI / Math.max(3, ids.length - 1)
    const reachY = ids.length === 2 ? halfHeight * (isCrowded && direction < 0 ? 0.55 : 0.85) : halfHeight
    return spreadOverBox(ids.map((_, index) => step * (index - (ids.length - 1) / 2))).map(({ x, y }, index) => [
      ids[index] ?? '',
      { x: lineX + direction * (lineDistancePx + (depthPx * (x + 1)) / 2), y: middleY + y * reachY },
    ])
  }
  return {
    centres: [...placeGroup(left, -1, leftDepthPx), ...placeGroup(right, 1, rightDepthPx)],
    divide: {
      groups,
      line: [
        { x: lineX, y: 0 },
        { x: lineX, y: height },
      ],
    },
  }
}
