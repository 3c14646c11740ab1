import type { NodePositions, Point } from './scene.ts'

/** The space between a node and the end of a link. */
const NODE_GAP_PX = 8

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
  const distance = Math.hypot(to.x - from.x, to.y - from.y) || 1
  const ux = (to.x - from.x) / distance
  const uy = (to.y - from.y) / distance
  const start = from.r + NODE_GAP_PX
  const length = Math.max(0, distance - start - to.r - NODE_GAP_PX)
  const at = (along: number, beside = 0): Point => ({
    x: from.x + ux * (start + along) - uy * (offsetPx + beside),
    y: from.y + uy * (start + along) + ux * (offsetPx + beside),
  })
  const distanceTo = ({ x, y }: Point): number => {
    const nearest = at(Math.max(0, Math.min(length, (x - from.x) * ux + (y - from.y) * uy - start)))
    return Math.hypot(nearest.x - x, nearest.y - y)
  }
  return { length, at, distanceTo }
}
