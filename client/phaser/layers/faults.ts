// Marks running faults on links and at nodes. Each mark has its own shape, so none depends on colour. Partition lines
// have their own layer, and a node's own picture shows that it is down or slow.

import type Phaser from 'phaser'
import { isLinkPartitioned } from '../partitions.ts'
import { linkPath } from '../link-path.ts'
import type { LinkPath } from '../link-path.ts'
import { colourNumber } from '../palette.ts'
import type { Palette } from '../palette.ts'
import type { NodePosition, Point, SceneLayout, StageFault, StageScene, FaultPreview, NodePositions } from '../scene.ts'
import { tracePolyline } from '../stroke.ts'

/** The distance between two marks on one link. */
const LANE_PX = 9
const DASH_PITCH_PX = 14
const WAVE_PX = { length: 18, height: 3, step: 3 }
const ARROWHEAD_PX = 11
/** The length of the arrow that shows which direction a one-way partition blocks. */
const BLOCKED_ARROW_PX = 44

type Graphics = Phaser.GameObjects.Graphics

interface LinkMark {
  fault: StageFault
  /** From sender to receiver, if the mark is one-way. */
  link: readonly [string, string]
  isOneWay: boolean
  /** A fault on all links is drawn thinly, so that one on a single link stands out. */
  isThin: boolean
}

export function strokePolyline(graphics: Graphics, points: readonly Point[]): void {
  tracePolyline(graphics, points)
  graphics.strokePath()
}

/** Returns the marks on each link that has any. Faults that look the same on a link share a mark. */
export function computeLinkMarks(
  faults: readonly StageFault[],
  { positions, partitionLines }: SceneLayout,
): LinkMark[][] {
  const nodeCount = Object.keys(positions).length
  const marksByPair = new Map<string, Map<string, LinkMark>>()
  for (const fault of faults.filter(({ mark }) => mark !== 'none'))
    for (const link of fault.links) {
      const [from, to] = link
      const isOneWay = !fault.links.some(([a, b]) => a === to && b === from)
      const isThin = fault.links.length === nodeCount * (nodeCount - 1)
      if (!isOneWay && (from > to || fault.mark === 'partition')) continue
      if (isThin && isLinkPartitioned(partitionLines, from, to)) continue
      const pair = link.toSorted().join()
      const marks = marksByPair.get(pair) ?? new Map<string, LinkMark>()
      marksByPair.set(pair, marks.set([fault.mark, from, isOneWay, isThin].join(), { fault, link, isOneWay, isThin }))
    }
  return [...marksByPair.values()].map(marks => [...marks.values()])
}

/** Returns the lines of a mark: dashes and crosses for loss, a wave for delay, and otherwise a plain line. */
function linesOf({ fault: { mark }, isOneWay, isThin }: LinkMark, path: LinkPath): Point[][] {
  const { at } = path
  const tip = mark === 'partition' ? Math.min(BLOCKED_ARROW_PX, path.length / 3) : path.length
  const neck = tip - ARROWHEAD_PX
  const end = isOneWay ? neck : tip
  const every = (pitchPx: number): number[] => Array.from({ length: end / pitchPx }, (_, n) => (n + 0.5) * pitchPx)
  const arrow = isOneWay
    ? [
        [at(neck, -7), at(tip), at(neck, 7)],
        [at(neck), at(tip)],
      ]
    : []
  if (mark === 'delay') {
    const { step, length, height } = WAVE_PX
    return [...arrow, every(step).map(along => at(along, height * Math.sin((2 * Math.PI * along) / length)))]
  }
  if (mark !== 'loss') return [...arrow, [at(0), at(end)]]
  const arm = isThin ? 4 : 5
  const dashes = every(DASH_PITCH_PX).flatMap((along, index) =>
    (index % 5 === 1 ? [-arm, arm] : [0]).map(slant => [at(along - 4, -slant), at(along + 4, slant)]),
  )
  return [...arrow, ...dashes]
}

/** Draws a clock face at a node's upper left, where it has no other badge. */
function drawClock(graphics: Graphics, node: NodePosition, palette: Palette): void {
  const r = Math.max(8, node.r * 0.4)
  const x = node.x - node.r * 0.85
  const y = node.y - node.r * 0.85
  graphics.fillStyle(colourNumber(palette.fault)).fillCircle(x, y, r)
  graphics.lineStyle(2, colourNumber(palette['on-fault']))
  strokePolyline(graphics, [
    { x, y: y - r * 0.7 },
    { x, y },
    { x: x + r * 0.5, y: y + r * 0.25 },
  ])
}

/** Draws the marks of the scene's faults. `onLinks` lies under the nodes, and `atNodes` over them. */
export function drawFaults(
  { onLinks, atNodes }: { onLinks: Graphics; atNodes: Graphics },
  palette: Palette,
  { faults }: StageScene,
  layout: SceneLayout,
): void {
  onLinks.clear()
  for (const marks of computeLinkMarks(faults, layout))
    for (const [lane, mark] of marks.entries()) {
      const { link, isThin } = mark
      const lanePx = (lane - (marks.length - 1) / 2) * LANE_PX * (link[0] < link[1] ? 1 : -1)
      const path = linkPath(layout.positions, link, lanePx)
      onLinks.lineStyle(isThin ? 1.2 : 3, colourNumber(palette.fault), isThin ? 0.75 : 1)
      for (const line of path ? linesOf(mark, path) : []) strokePolyline(onLinks, line)
    }
  atNodes.clear()
  for (const fault of faults.filter(({ mark }) => mark === 'clock'))
    for (const node of fault.nodes.flatMap(id => layout.positions[id] ?? [])) drawClock(atNodes, node, palette)
}

/** Offset of an arrow from its link's centre line, so that the two directions do not overlap. */
const arrowOffsetPx = 5
const arrowInsetPx = 6
const headPx = 9

/**
 * Previews what a fault would affect: a dashed ring around each node and an arrow for each link direction. For a
 * partition, one side gets solid rings.
 */
export function paintFaultPreview(
  context: CanvasRenderingContext2D,
  preview: FaultPreview,
  positions: Readonly<NodePositions>,
  palette: Palette,
): void {
  context.strokeStyle = context.fillStyle = palette.fault
  const [solidSide = [], dashedSide = []] = preview.sides ?? []
  for (const id of [...preview.nodes, ...solidSide, ...dashedSide]) {
    const position = positions[id]
    if (!position) continue
    context.lineWidth = 3
    context.setLineDash(solidSide.includes(id) ? [] : [9, 6])
    context.beginPath()
    context.arc(position.x, position.y, position.r + 9, 0, Math.PI * 2)
    context.stroke()
  }
  for (const { at, length } of preview.links.flatMap(link => linkPath(positions, link, arrowOffsetPx) ?? [])) {
    const neck = length - arrowInsetPx - headPx
    context.lineWidth = 2
    context.setLineDash([7, 5])
    tracePolyline(context, [at(arrowInsetPx), at(neck)])
    context.stroke()
    tracePolyline(context, [at(length - arrowInsetPx), at(neck, -5), at(neck, 5)])
    context.fill()
  }
  context.setLineDash([])
}
