// The tracks on which messages travel. Each direction of a link has its own, to the right of the link, and one that a
// partition blocks ends at the partition's line.

import { NODE_GAP_PX, segmentOf } from './link-path.ts'
import { blocks } from './partitions.ts'
import type { Point, SceneLayout } from './scene.ts'

/** Half the width of a packet, in multiples of its size. Tracks lie this far from their link. */
export const PACKET_HALF_WIDTH = 0.72
/** Half the width of a partition line, with its teeth. */
export const PARTITION_HALF_WIDTH_PX = 18
/** In a large group, tracks to the partition line bend towards the middle by this factor, to pass the inner nodes. */
const LARGE_GROUP = { size: 5, bend: 0.6 }

export type TrackSpace = Pick<SceneLayout, 'positions' | 'partitionLines' | 'packetPx'>

export interface Track {
  /** Equal for the tracks that coincide: those of one sender to the line between the groups. */
  id: string
  start: Point
  end: Point
  isBlocked: boolean
}

/** Returns the track of the messages from one node to another, or null if one of them has no position. */
export function trackOf({ positions, partitionLines, packetPx }: TrackSpace, from: string, to: string): Track | null {
  const sender = positions[from]
  const receiver = positions[to]
  if (!sender || !receiver || from === to) return null
  const halfPx = packetPx * PACKET_HALF_WIDTH
  const startPx = sender.r + NODE_GAP_PX + halfPx
  const blocking = partitionLines.find(line => blocks(line, from, to))
  if (blocking === undefined)
    return { id: `${from} ${to}`, isBlocked: false, ...shorten(sender, receiver, startPx, startPx, halfPx) }
  const [a, b] = blocking.line
  const middle = { x: (a.x + b.x) / 2, y: (a.y + b.y) / 2 }
  const endPx = PARTITION_HALF_WIDTH_PX + halfPx
  if (!blocking.isBetweenGroups)
    return { id: `${from} ${to}`, isBlocked: true, ...shorten(sender, middle, startPx, endPx, halfPx) }
  const isLarge = blocking.sides.some(side => side.includes(from) && side.length >= LARGE_GROUP.size)
  const target = { x: middle.x, y: isLarge ? middle.y + (sender.y - middle.y) * LARGE_GROUP.bend : sender.y }
  return { id: from, isBlocked: true, ...shorten(sender, target, startPx, endPx, 0) }
}

/** Cuts off both ends of a segment and moves it to the right. A short segment keeps a fifth of its length. */
function shorten(
  from: Point,
  to: Point,
  startPx: number,
  endPx: number,
  rightPx: number,
): Pick<Track, 'start' | 'end'> {
  const { length, at } = segmentOf(from, to)
  const scale = Math.min(1, (length * 0.8) / (startPx + endPx))
  return { start: at(startPx * scale, rightPx), end: at(length - endPx * scale, rightPx) }
}

/** Lists the tracks between all nodes. */
export function listTracks(space: TrackSpace): Track[] {
  const ids = Object.keys(space.positions)
  return ids.flatMap(from => ids.flatMap(to => trackOf(space, from, to) ?? []))
}
