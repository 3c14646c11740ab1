// Chooses which packets show their label, and where. A busy cluster has dozens of packets in flight, so only a few are
// labelled, and no label covers a node or another label.

import { SIDE_LABEL_PX } from './groups.ts'
import type { NodePosition, Point } from './scene.ts'

export const PACKET_LABEL_FONT_PX = 13
/** An upper estimate of the average width of a character. */
const CHARACTER_PX = 7
const LINE_PX = 16
const LABELS_MAX = 6
/** More copies of the same word add nothing. */
const REPEATS_MAX = 2
/** The size of a node's own label. It is smaller on a small stage, so it is given in radii. */
const NODE_LABEL_RADII = { halfWidth: 2.2, height: 2.1 }

/** A label and a point: the centre of its packet before it is placed, and its own centre afterwards. */
export interface PacketLabel extends Point {
  label: string
}

/** A rectangle, given by its centre and half its size. */
export interface Box extends Point {
  halfWidth: number
  halfHeight: number
}

export const labelWidthPx = (label: string): number => label.length * CHARACTER_PX
/** Returns the side of a square texture that holds a label and its halo. */
export const labelSpritePx = (label: string): number => 2 * Math.ceil(labelWidthPx(label) / 2 + 10)

export const overlap = (a: Box, b: Box): boolean =>
  Math.abs(a.x - b.x) < a.halfWidth + b.halfWidth && Math.abs(a.y - b.y) < a.halfHeight + b.halfHeight

/** Returns the areas that a node and its label cover. */
export function boxesOfNode({ x, y, r, labelSide }: NodePosition): Box[] {
  const halfWidth = r * NODE_LABEL_RADII.halfWidth
  const height = r * NODE_LABEL_RADII.height
  const sideOffset = (r + SIDE_LABEL_PX / 2) * (labelSide === 'left' ? -1 : 1)
  return [
    { x, y, halfWidth: r, halfHeight: r },
    labelSide === undefined
      ? { x, y: y + r + height / 2, halfWidth, halfHeight: height / 2 }
      : { x: x + sideOffset, y, halfWidth: SIDE_LABEL_PX / 2, halfHeight: height / 2 },
  ]
}

/** Places labels above, below or beside their packets, clear of `obstacles`. Earlier packets have priority. */
export function placePacketLabels(
  packets: readonly PacketLabel[],
  packetPx: number,
  obstacles: readonly Box[],
): PacketLabel[] {
  const placed: (PacketLabel & Box)[] = []
  for (const { label, x, y } of packets) {
    if (placed.length === LABELS_MAX) break
    if (placed.filter(other => other.label === label).length === REPEATS_MAX) continue
    const size = { halfWidth: labelWidthPx(label) / 2, halfHeight: LINE_PX / 2 }
    const dx = packetPx * 0.8 + size.halfWidth
    const dy = packetPx * 0.7 + size.halfHeight
    const candidates = [
      { x, y: y - dy },
      { x, y: y + dy },
      { x: x - dx, y },
      { x: x + dx, y },
    ].map(point => ({ label, ...point, ...size }))
    const free = candidates.find(
      box => !obstacles.some(other => overlap(box, other)) && !placed.some(other => overlap(box, other)),
    )
    if (free) placed.push(free)
  }
  return placed
}
