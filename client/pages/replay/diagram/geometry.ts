import type { AxisRange } from '../../../model/diagram/axis-range.ts'

/** Margins around the lanes: for node labels on the left, the toolbar and times above, and the legend below. */
const MARGIN_LEFT_PX = 52
const MARGIN_RIGHT_PX = 14
const MARGIN_TOP_PX = 62
const MARGIN_BOTTOM_PX = 30

/** Maps between axis positions, seats and canvas coordinates in CSS px. */
export interface DiagramGeometry {
  width: number
  height: number
  left: number
  right: number
  top: number
  bottom: number
  lanePx: number
  x(position: number): number
  y(seat: number): number
  /** Returns the axis position at an x coordinate. */
  positionAt(x: number): number
  /** Returns the seat of the lane nearest to a y coordinate. */
  seatAt(y: number): number
}

export function computeDiagramGeometry(width: number, height: number, view: AxisRange, lanes: number): DiagramGeometry {
  const left = MARGIN_LEFT_PX
  const right = Math.max(MARGIN_LEFT_PX + 1, width - MARGIN_RIGHT_PX)
  const top = MARGIN_TOP_PX
  const bottom = Math.max(MARGIN_TOP_PX + 1, height - MARGIN_BOTTOM_PX)
  const lanePx = (bottom - top) / Math.max(1, lanes)
  const pxPerUnit = (right - left) / Math.max(1e-6, view.to - view.from)
  return {
    width,
    height,
    left,
    right,
    top,
    bottom,
    lanePx,
    x: position => left + (position - view.from) * pxPerUnit,
    y: seat => top + (seat + 0.5) * lanePx,
    positionAt: x => view.from + (x - left) / pxPerUnit,
    seatAt: y => Math.max(0, Math.min(lanes - 1, Math.floor((y - top) / lanePx))),
  }
}
