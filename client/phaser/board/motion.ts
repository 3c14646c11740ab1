// Where the marks and packets of a board are at a given time. Positions are in the board's own px.

import type { Board, BoardSize, Point } from '#shared/sim/model/view/board.ts'
import { nodeRadius } from '#shared/sim/model/view/shapes.ts'
import { clamp } from '#shared/util/arithmetic.ts'

/** How long a mark takes to move or to fade. */
export const TRANSITION_MS = 180

/** Returns the progress of a transition, from 0 to 1. */
export const progressAt = (startMs: number, nowMs: number): number =>
  Math.min(1, Math.max(0, (nowMs - startMs) / TRANSITION_MS))

export interface Movement {
  from: Point
  to: Point
  startMs: number
  /** A mark that is redirected on its way, such as one that scrolls, keeps a constant speed so as not to pulse. */
  isSteady: boolean
}

export const restingAt = (at: Point): Movement => ({ from: at, to: at, startMs: -Infinity, isSteady: false })

export function positionAt({ from, to, startMs, isSteady }: Movement, nowMs: number): Point {
  const progress = progressAt(startMs, nowMs)
  const eased = isSteady ? progress : 1 - (1 - progress) ** 3
  return [from[0] + (to[0] - from[0]) * eased, from[1] + (to[1] - from[1]) * eased]
}

/** Returns a movement from the current position to `to`, or the given one if it already ends there. */
export function moveTo(movement: Movement, to: Point, nowMs: number): Movement {
  if (to[0] === movement.to[0] && to[1] === movement.to[1]) return movement
  return { from: positionAt(movement, nowMs), to, startMs: nowMs, isSteady: progressAt(movement.startMs, nowMs) < 1 }
}

// One of the two images of a cross-fade is always opaque, so the parts that they have in common do not flicker.
export const fadeInAlpha = (progress: number): number => Math.min(1, 2 * progress)
export const fadeOutAlpha = (progress: number): number => Math.min(1, 2 - 2 * progress)

/** How far the control point of an arc lies from its chord, as a fraction of the chord's length. */
const ARC_BULGE = 0.25
const ARC_MARGIN_PX = 16

/** Returns a point on the arc between two marks. The arc bulges upwards or to the right, and stays on the board. */
export function pointOnArc([x0, y0]: Point, [x1, y1]: Point, fraction: number, { width }: BoardSize): Point {
  const [dx, dy] = [x1 - x0, y1 - y0]
  const side = (dx === 0 ? Math.sign(dy) : Math.sign(dx)) * ARC_BULGE
  const controlX = Math.min(width - ARC_MARGIN_PX, Math.max(ARC_MARGIN_PX, (x0 + x1) / 2 + dy * side))
  const controlY = Math.max(ARC_MARGIN_PX, (y0 + y1) / 2 - dx * side)
  const rest = 1 - fraction
  const blend = (start: number, control: number, end: number): number =>
    rest * rest * start + 2 * rest * fraction * control + fraction * fraction * end
  return [blend(x0, controlX, x1), blend(y0, controlY, y1)]
}

/** Returns the place on its arc of a packet that has covered `progress` of the way from one node's rim to another's. */
export function fractionBetweenRims(from: Point, to: Point, progress: number, clearancePx: number): number {
  const rim = Math.min(0.5, clearancePx / Math.hypot(to[0] - from[0], to[1] - from[1]))
  return rim + progress * (1 - 2 * rim)
}

/**
 * Returns the opacity of a packet or its label. It fades near a node, and is 0 wherever its box would touch the letter,
 * because several faint packets in one place would still hide that.
 */
export function alphaNearNodes(marks: Board['marks'], [x, y]: Point, [width, height]: Point, size: BoardSize): number {
  const letterRadius = nodeRadius(size) / 2
  const gaps = marks.flatMap(({ node, at }) =>
    node === undefined ? [] : Math.max(Math.abs(at[0] - x) - width / 2, Math.abs(at[1] - y) - height / 2),
  )
  return clamp(Math.min(...gaps) / letterRadius - 1, 0, 1)
}
