import type { View } from '../../../model/diagram/view.ts'

/** Margins around the lanes: for node labels on the left, the toolbar and times above, and the legend below. */
const leftPx = 52
const rightPx = 14
const topPx = 62
const bottomPx = 30

/** Maps between axis positions, seats and canvas coordinates in CSS px. */
export interface Geometry {
  width: number
  height: number
  left: number
  right: number
  top: number
  bottom: number
  lanePx: number
  x(place: number): number
  y(seat: number): number
  /** Returns the axis position at an x coordinate. */
  placeAt(x: number): number
  /** Returns the seat of the lane nearest to a y coordinate. */
  seatAt(y: number): number
}

export function geometryOf(width: number, height: number, view: View, lanes: number): Geometry {
  const left = leftPx
  const right = Math.max(leftPx + 1, width - rightPx)
  const top = topPx
  const bottom = Math.max(topPx + 1, height - bottomPx)
  const lanePx = (bottom - top) / Math.max(1, lanes)
  const perUnit = (right - left) / Math.max(1e-6, view.to - view.from)
  return {
    width,
    height,
    left,
    right,
    top,
    bottom,
    lanePx,
    x: place => left + (place - view.from) * perUnit,
    y: seat => top + (seat + 0.5) * lanePx,
    placeAt: x => view.from + (x - left) / perUnit,
    seatAt: y => Math.max(0, Math.min(lanes - 1, Math.floor((y - top) / lanePx))),
  }
}
