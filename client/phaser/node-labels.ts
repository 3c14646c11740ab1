// Finds a box for each node's label, on the node's outer side and clear of all nodes, tracks, partition lines and other
// labels. The boxes do not depend on the text, so a label stays in place when its text changes. All labels start small
// and grow in turns, so where space is short they lose lines evenly.

import { sumBy } from '#shared/util/arithmetic.ts'
import type { LabelBox, NodePosition, Point, Size } from './scene.ts'
import { distancePx } from './stroke.ts'
import { listTracks, PACKET_HALF_WIDTH, PARTITION_HALF_WIDTH_PX } from './tracks.ts'
import type { TrackSpace } from './tracks.ts'

export const LABEL_LINE_PX = 17
/** The sizes that a label grows through, as its width and its number of lines. */
const LABEL_SIZES = [
  [44, 1],
  [64, 1],
  [84, 1],
  [128, 1],
  [68, 2],
  [76, 2],
  [84, 2],
  [100, 2],
  [84, 3],
  [128, 2],
  [100, 3],
  [128, 3],
  [128, 4],
] as const
/** A label that has this area beside its node does not move above or below it to grow further. */
const AMPLE_AREA = 76 * 2
const GAP_PX = 2
/** The spacing of the points by which a track or a line is tested. */
const SAMPLE_PX = 6
/** How many places are tried for a label between the middle of a node's side and its corner. */
const STEPS = 6

interface Box {
  left: number
  top: number
  right: number
  bottom: number
}

type Circle = Point & { r: number }

/** Returns the area of a node with its ring, flag and badges. */
function boxOfNode({ x, y, r }: NodePosition): Box {
  const halfWidth = Math.max(22, r + 9, r * 1.25 + 4)
  return {
    left: x - halfWidth,
    right: x + halfWidth,
    top: y - r * 1.65,
    bottom: y + Math.max(r * 1.3, r + 9, r / 2 + 16),
  }
}

const overlap = (a: Box, b: Box): boolean =>
  a.left < b.right + GAP_PX && b.left < a.right + GAP_PX && a.top < b.bottom + GAP_PX && b.top < a.bottom + GAP_PX

const touches = (box: Box, { x, y, r }: Circle): boolean =>
  Math.max(box.left - x, 0, x - box.right) ** 2 + Math.max(box.top - y, 0, y - box.bottom) ** 2 < r * r

/** Returns a test of whether a box comes within `r` of a segment. */
function segmentTest(from: Point, to: Point, r: number): (box: Box) => boolean {
  const [left, right] = [Math.min(from.x, to.x) - r, Math.max(from.x, to.x) + r]
  const bounds = { left, right, top: Math.min(from.y, to.y) - r, bottom: Math.max(from.y, to.y) + r }
  const count = Math.ceil(distancePx(from, to) / SAMPLE_PX) + 1
  const circles = Array.from({ length: count + 1 }, (_, index) => ({
    x: from.x + ((to.x - from.x) * index) / count,
    y: from.y + ((to.y - from.y) * index) / count,
    r,
  }))
  return box => overlap(box, bounds) && circles.some(circle => touches(box, circle))
}

/**
 * Lists a label's places around its node, as points on a square from -1 to 1. `outward` points away from the cluster.
 * The best place is level with the node, and the others follow by their distance from it.
 */
function listPlaces(outward: Point): Point[] {
  const steps = (from: number, count: number, step: number): number[] =>
    Array.from({ length: count }, (_, index) => from + (index * step) / STEPS)
  const beside = steps(0, STEPS, 1).map(y => ({ x: 1, y }))
  const beyond = steps(1, STEPS * 1.5, -1).map(x => ({ x, y: 1 }))
  // A corner is far from the node, so the place straight above or below it comes first.
  const outer = [...beside, ...beyond.toSorted((a, b) => Math.abs(a.x) - Math.abs(b.x))]
  const inner = outer.slice(1).map(({ x, y }) => ({ x, y: -y }))
  return [...outer, ...inner].map(({ x, y }) => ({ x: outward.x < 0 ? -x : x, y: outward.y > 1 ? y : -y }))
}

/** Returns each label's box, relative to its node's centre. A node for which there is no room has none. */
export function placeLabels(space: TrackSpace, { width, height }: Size): Record<string, LabelBox> {
  const { positions, partitionLines, packetPx } = space
  const nodes = Object.values(positions)
  const nodeBoxes = nodes.map(boxOfNode)
  const lineTests = [
    ...listTracks(space).map(({ start, end }) => segmentTest(start, end, packetPx * PACKET_HALF_WIDTH + 1)),
    ...partitionLines.map(({ line }) => segmentTest(...line, PARTITION_HALF_WIDTH_PX + 1)),
  ]
  const centre = {
    x: partitionLines.find(line => line.isBetweenGroups)?.line[0].x ?? sumBy(nodes, ({ x }) => x) / nodes.length,
    y: sumBy(nodes, ({ y }) => y) / nodes.length,
  }
  const placed = new Map<string, { box: Box; label: LabelBox; isBeside: boolean }>()
  const isFree = (id: string, box: Box): boolean =>
    Math.min(box.left, box.top, width - box.right, height - box.bottom) >= GAP_PX &&
    !nodeBoxes.some(other => overlap(box, other)) &&
    [...placed].every(([otherId, other]) => otherId === id || !overlap(box, other.box)) &&
    !lineTests.some(isTouching => isTouching(box))

  for (const [labelWidth, lines] of LABEL_SIZES)
    for (const [id, node] of Object.entries(positions)) {
      const own = boxOfNode(node)
      const labelHeight = lines * LABEL_LINE_PX
      const { label, isBeside = false } = placed.get(id) ?? {}
      const stays = isBeside && label !== undefined && label.width * label.lines >= AMPLE_AREA
      for (const place of listPlaces({ x: node.x - centre.x, y: node.y - centre.y })) {
        if (stays && Math.abs(place.y) === 1) continue
        const reachY = place.y < 0 ? node.y - own.top : own.bottom - node.y
        const x = place.x * (own.right - node.x + GAP_PX + 1 + labelWidth / 2) - labelWidth / 2
        const y = place.y * (reachY + GAP_PX + 1 + labelHeight / 2) - labelHeight / 2
        const [left, top] = [node.x + x, node.y + y]
        const box = { left, top, right: left + labelWidth, bottom: top + labelHeight }
        if (!isFree(id, box)) continue
        placed.set(id, { box, label: { x, y, width: labelWidth, lines }, isBeside: Math.abs(place.y) < 1 })
        break
      }
    }
  return Object.fromEntries([...placed].map(([id, { label }]) => [id, label]))
}
