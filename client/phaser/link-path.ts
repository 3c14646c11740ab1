import { clamp } from '#shared/util/arithmetic.ts'
import type { NodePositions, Point } from './scene.ts'
import { distancePx } from './stroke.ts'

/** The space for a node's ring or badge, between the node and the end of a link. */
export const NODE_GAP_PX = 8

/** A directed line segment, as a frame of reference. */
interface Segment {
  /** 1 if both ends coincide, so that it is safe to divide by. */
  length: number
  /** Returns the point at a distance from the start, and to the right of the direction. */
  at: (along: number, beside: number) => Point
  /** Returns how far along the segment's line a point lies. */
  project: (point: Point) => number
}

export function segmentOf(from: Point, to: Point): Segment {
  const length = distancePx(from, to) || 1
  const ux = (to.x - from.x) / length
  const uy = (to.y - from.y) / length
  return {
    length,
    at: (along, beside) => ({ x: from.x + ux * along - uy * beside, y: from.y + uy * along + ux * beside }),
    project: ({ x, y }) => (x - from.x) * ux + (y - from.y) * uy,
  }
}

/** The part of a link that lies between its two nodes. */
export interface LinkPath {
  length: number
  /** Returns the point at a distance from the start, and to the right of the direction of travel. */
  at: (along: number, beside?: number) => Point
  distanceTo(point: Point): number
}

/** Returns the path from one node to another, moved `offsetPx` to the right, or null if one of them has no position. */
export function linkPath(positions: NodePositions, [a, b]: readonly [string, string], offsetPx = 0): LinkPath | null {
  const from = positions[a]
  const to = positions[b]
  if (!from || !to) return null
  const segment = segmentOf(from, to)
  const start = from.r + NODE_GAP_PX
  const length = Math.max(0, segment.length - start - to.r - NODE_GAP_PX)
  const at = (along: number, beside = 0): Point => segment.at(start + along, offsetPx + beside)
  const distanceTo = (point: Point): number => distancePx(point, at(clamp(segment.project(point) - start, 0, length)))
  return { length, at, distanceTo }
}
