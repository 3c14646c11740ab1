import type { View } from '../../../model/diagram/view.ts'

/** Room round the lanes, in px: letters to the left; bar and times above; the legend below. */
const leftPx = 52
const rightPx = 14
const topPx = 62
const bottomPx = 30

/** Where things stand in a picture of some size that shows a stretch of an axis, all in CSS px. */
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
  /** The place on the axis below a point. */
  placeAt(x: number): number
  /** The lane that is nearest to a point. */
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
