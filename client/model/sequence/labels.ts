// Places the labels of a sequence diagram, one after the other. Each takes the free position that is nearest to what it
// names and hides the fewest lines. A label without a free position is left out, so labels never overlap.

import { clamp } from '#shared/util/arithmetic.ts'
import { overlaps } from '#shared/sim/model/view/board.ts'
import type { Bounds, Point } from '#shared/sim/model/view/board.ts'
import { LABEL_HEIGHT, PADDING, boxAround, centerOf, crosses, grow } from './geometry.ts'
import type { Segment } from './geometry.ts'
import type { Strip } from './rows.ts'

export interface Label {
  box: Bounds
  /** The point that it names. A line joins the two if they are apart. */
  anchor: Point
  /** How poor the position is: see `COSTS`. */
  cost: number
}

/** The space for labels. Placing one adds its box to `taken`. */
export interface LabelSpace {
  left: number
  right: number
  gaps: readonly Strip[]
  /** What no label may cover. */
  taken: Bounds[]
  /** What labels avoid if they can. */
  lines: readonly Segment[]
  arrowEnds: readonly Bounds[]
  /** A label that would cost this much is left out. Default: no limit. */
  costMax?: number
}

const CLEARANCE = 2
/** What each flaw of a position costs, where a unit of distance from the anchor costs 1. */
const COSTS = { lastAnchor: 8, offCenter: 0.12, hiddenLine: 14, hiddenArrowEnd: 30, missedOwnLine: 5, detached: 14 }

/** How far above and below its anchor a label may go, in halves of its height. */
const ROW_STEPS = [0, -3, 3]

/** Returns how far a label is from the point that it names. */
const distanceOf = (box: Bounds, anchor: Point): number =>
  Math.hypot(anchor[0] - clamp(anchor[0], box.left, box.right), anchor[1] - clamp(anchor[1], box.top, box.bottom))

function costOfCovering({ taken, lines, arrowEnds }: LabelSpace, box: Bounds, ownLines: readonly Segment[]): number {
  const padded = grow(box, CLEARANCE - 0.5)
  if (taken.some(other => overlaps(padded, other))) return Infinity
  let cost = 0
  for (const line of lines) if (crosses(line, box) && !ownLines.includes(line)) cost += COSTS.hiddenLine
  for (const line of ownLines) if (!crosses(line, box)) cost += COSTS.missedOwnLine
  for (const end of arrowEnds) if (overlaps(end, box)) cost += COSTS.hiddenArrowEnd
  return cost
}

/** Divides a gap into as many strips of one label's height as it can hold. */
export function splitGap({ top, bottom }: Strip): Strip[] {
  const pitch = LABEL_HEIGHT + CLEARANCE
  const height = pitch + CLEARANCE
  const count = Math.floor(Math.round(bottom - top - CLEARANCE) / pitch)
  return Array.from({ length: count }, (_, row) => {
    const rowTop = Math.round(top + (row * (bottom - top - height)) / Math.max(1, count - 1))
    return { top: rowTop, bottom: rowTop + height }
  })
}

/** Places a label in a gap between the lanes, at one of `anchors`, the best of which comes first. */
export function placeInGap(
  space: LabelSpace,
  width: number,
  anchors: readonly Point[],
  ownLines: readonly Segment[] = [],
): Label | null {
  const inset = LABEL_HEIGHT / 2 + CLEARANCE
  const shifts = [0, ...[width / 2 - PADDING, width / 2 + 12, width / 2 + 40].flatMap(shift => [shift, -shift])]
  const gaps = space.gaps.filter(({ top, bottom }) => bottom - top >= 2 * inset)
  const rowsNear = (y: number): Set<number> => {
    const rows = new Set<number>()
    for (const { top, bottom } of gaps)
      if (y >= top - inset - 1 && y <= bottom + inset + 1)
        for (const n of ROW_STEPS) rows.add(clamp(y + n * inset, top + inset, bottom - inset))
    return rows
  }
  let best: Label | null = null
  for (const [index, anchor] of anchors.entries()) {
    const anchorCost = (COSTS.lastAnchor * index) / anchors.length
    if (best !== null && anchorCost >= best.cost) break
    for (const y of rowsNear(anchor[1]))
      for (const shift of shifts) {
        let cost = anchorCost + COSTS.offCenter * Math.abs(shift)
        if (best !== null && cost >= best.cost) continue
        const x = clamp(anchor[0] + shift, space.left + width / 2, space.right - width / 2)
        const box = boxAround([x, y], width, LABEL_HEIGHT)
        const distance = distanceOf(box, anchor)
        if (distance > 0) cost += COSTS.detached + distance
        if (best !== null && cost >= best.cost) continue
        cost += costOfCovering(space, box, ownLines)
        if (cost < (best?.cost ?? space.costMax ?? Infinity)) best = { box, anchor, cost }
      }
  }
  if (best !== null) space.taken.push(best.box)
  return best
}

/** How far a text may move into its bar to avoid a line. */
const BAR_SHIFT_MAX = 60

/** Returns a box for a text near the start of a bar, or null if the bar has no room for it. */
export function placeInBar({ taken, lines }: LabelSpace, width: number, bar: Bounds): Bounds | null {
  let first: Bounds | null = null
  for (let left = bar.left + PADDING; left + width < bar.right; left += PADDING / 2) {
    if (first !== null && left > first.left + BAR_SHIFT_MAX) break
    const box = boxAround([left + width / 2, centerOf(bar)[1]], width, LABEL_HEIGHT - PADDING)
    if (taken.some(other => overlaps(grow(box, PADDING / 2), other))) continue
    if (!lines.some(line => crosses(line, box))) return box
    first ??= box
  }
  return first
}
