// The arrows of the space-time diagram. An arrow that crossed an event would read as a message to it, so it bends.

import type { BoardColor, BoardMark, Paint, Point } from '../../../sim/model/view/board.ts'
import { arrow, mark, polyline } from '../../../sim/model/view/shapes.ts'

export interface ArrowRoute {
  from: Point
  to: Point
  /** The distances that stay free at the two ends. */
  marginsPx: readonly [start: number, end: number]
  /** What the arrow should avoid, and by what distance. */
  obstacles: readonly { at: Point; clearancePx: number }[]
  /** The range of y that the arrow must not leave. */
  rangeY: readonly [top: number, bottom: number]
}

const CURVE_STEPS = 24
/** The sideways offsets of the curve's middle that are tried, as multiples of the largest clearance. */
const BENDS = [0, 0.6, -0.6, 1.2, -1.2, 1.7, -1.7, 2.2, -2.2, 2.8, -2.8]

// oxlint-disable-next-line no-restricted-properties -- No fact depends on a board, so the last bit may differ.
const distance = ([x0, y0]: Point, [x1, y1]: Point): number => Math.hypot(x1 - x0, y1 - y0)

/** Returns points of a parabola whose middle lies `bendPx` beside the straight line. */
function curve([x0, y0]: Point, [x1, y1]: Point, bendPx: number): Point[] {
  const length = Math.max(1, distance([x0, y0], [x1, y1]))
  return Array.from({ length: CURVE_STEPS + 1 }, (_, step) => {
    const along = step / CURVE_STEPS
    const aside = (4 * along * (1 - along) * bendPx) / length
    return [x0 + (x1 - x0) * along - (y1 - y0) * aside, y0 + (y1 - y0) * along + (x1 - x0) * aside]
  })
}

/** Returns the smallest bend that avoids the obstacles, or else the one that stays farthest from them. */
function bendPxOf({ from, to, obstacles, rangeY: [top, bottom] }: ArrowRoute): number {
  const others = obstacles.filter(({ at }) => distance(at, from) > 0 && distance(at, to) > 0)
  const unitPx = Math.max(0, ...others.map(({ clearancePx }) => clearancePx))
  let best = { bendPx: 0, room: -1 }
  for (const bendPx of BENDS.map(bend => bend * unitPx)) {
    const points = curve(from, to, bendPx)
    if (points.some(([, y]) => y < top || y > bottom)) continue
    const room = Math.min(
      ...others.map(({ at, clearancePx }) => Math.min(...points.map(point => distance(point, at))) / clearancePx),
    )
    if (room >= 1) return bendPx
    if (room > best.room) best = { bendPx, room }
  }
  return best.bendPx
}

/** Returns the point at this distance from `start`, in the direction of `towards`. */
function advance(start: Point, towards: Point, px: number): Point {
  const scale = px / Math.max(1, distance(start, towards))
  return [start[0] + (towards[0] - start[0]) * scale, start[1] + (towards[1] - start[1]) * scale]
}

/** Returns a mark at the arrow's start. Its shapes stay the same when both ends move together. */
export function arrowMark(
  key: string,
  route: ArrowRoute,
  paint: Paint & { stroke: BoardColor; strokeWidth: number },
): BoardMark {
  const { from, to, marginsPx } = route
  const origin: Point = [0, 0]
  const end: Point = [Math.round(to[0] - from[0]), Math.round(to[1] - from[1])]
  const headPx = 4 + 2.5 * paint.strokeWidth
  const bendPx = bendPxOf(route)
  const middle = (bendPx === 0 ? [] : curve(origin, end, bendPx)).filter(
    point => distance(point, origin) > marginsPx[0] && distance(point, end) > marginsPx[1] + headPx,
  )
  const start = advance(origin, middle[0] ?? end, marginsPx[0])
  const last = middle.at(-1) ?? start
  const head = arrow(last, advance(end, last, marginsPx[1]), paint, headPx)
  return mark(key, from, middle.length === 0 ? head : [polyline([start, ...middle], paint), ...head])
}
