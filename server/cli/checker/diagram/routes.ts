import { clamp } from '#shared/util/arithmetic.ts'
import type { OperationBar } from './layout.ts'
import { formatCoordinate } from './text.ts'

export interface Point {
  x: number
  y: number
}
/** The route of an arrow between two bars: its SVG path and sample points along it. */
export interface ArrowRoute {
  path: string
  points: readonly Point[]
}

/** An arrow's clearance from the bars that it passes, and its inset from the corners of the bars that it connects. */
const CLEARANCE = 11
const INSET = 8
/** Width reserved for the "no answer" label after an open-ended bar. */
const OPEN_END_WIDTH = 84
/** The distance between arrows attached to the same side of a bar, and between arrows passing through the same gap. */
const ANCHOR_GAP = 16
const SLOT_GAP = 9
/** The range of distances between arrows that connect the same two bars. Flatter arrows are further apart. */
const SPACING_MIN = 24
const SPACING_MAX = 80
/** How far an arrow between bars at the same height dips: the base depth, the increment per arrow, and the maximum. */
const DIP = 26
const DIP_STEP = 8
const DIP_MAX = 42
/** The cost penalty for passing where another arrow does, high enough to prefer a long detour. */
const OVERLAP_PENALTY = 300
const CURVE_SAMPLES = 24

/**
 * Routes arrows between bars, one at a time, so that they cross no other bar. An arrow runs in the space between rows,
 * and crosses a row through a gap or to the left of all bars. `centreYs` maps each bar to the y of its centre,
 * `halfBar` is half a bar's height, and arrows stay between `leftX` and `rightX`.
 */
export class ArrowRouter {
  private readonly bars: readonly OperationBar[]
  private readonly centreYs: ReadonlyMap<OperationBar, number>
  private readonly halfBar: number
  private readonly leftX: number
  private readonly rightX: number
  /** The attachment points of the arrows routed so far, and the vertical slots in which they cross rows. */
  private readonly anchors: { bar: OperationBar; side: number; x: number }[] = []
  private readonly slots: { x: number; from: number; to: number }[] = []

  constructor(
    bars: readonly OperationBar[],
    centreYs: ReadonlyMap<OperationBar, number>,
    halfBar: number,
    leftX: number,
    rightX: number,
  ) {
    this.bars = bars
    this.centreYs = centreYs
    this.halfBar = halfBar
    this.leftX = leftX
    this.rightX = rightX
  }

  /** Routes arrow number `nth` (from 0) of the `total` arrows between these two bars. */
  route(a: OperationBar, b: OperationBar, nth: number, total: number): ArrowRoute {
    const ya = this.middleOf(a)
    const yb = this.middleOf(b)
    const down = Math.sign(yb - ya)
    const between = this.bars.filter(bar => (this.middleOf(bar) - ya) * (this.middleOf(bar) - yb) < 0)
    const [sideA, sideB] = down === 0 ? [1, 1] : [down, -down]
    const slot = between.length === 0 ? null : this.reserveSlot(between, a, b)
    const xa = this.reserveAnchor(a, sideA, slot ?? preferredAnchorX(a, b, nth, total, down === 0))
    const xb = this.reserveAnchor(b, sideB, slot ?? preferredAnchorX(b, a, nth, total, down === 0))
    const start = { x: xa, y: ya + sideA * this.halfBar }
    const end = { x: xb, y: yb + sideB * this.halfBar }
    const dip = Math.min(DIP_MAX, DIP + nth * DIP_STEP)
    const bend = down * Math.max(16, Math.abs(end.y - start.y) / 2)
    if (slot === null) return down === 0 ? bezierRoute(start, end, dip, dip) : bezierRoute(start, end, bend)
    const heights = between.map(bar => this.middleOf(bar))
    const top = { x: slot, y: Math.min(...heights) - this.halfBar }
    const bottom = { x: slot, y: Math.max(...heights) + this.halfBar }
    const [entry, exit] = down > 0 ? [top, bottom] : [bottom, top]
    return joinRoutes(
      bezierRoute(start, entry, (entry.y - start.y) * 0.7),
      bezierRoute(exit, end, (end.y - exit.y) * 0.7),
    )
  }

  private middleOf(bar: OperationBar): number {
    return this.centreYs.get(bar) ?? 0
  }

  /** Chooses and reserves the x at which an arrow passes the bars in `between` with the smallest detour. */
  private reserveSlot(between: readonly OperationBar[], a: OperationBar, b: OperationBar): number {
    const ends = between.map(bar => ({
      from: bar.fromX - CLEARANCE,
      to: (bar.ret === null ? bar.toX + OPEN_END_WIDTH : bar.toX) + CLEARANCE,
    }))
    const near = (bar: OperationBar, x: number): number => clamp(x, bar.fromX + INSET, bar.toX - INSET)
    const heights = [this.middleOf(a), this.middleOf(b)]
    const from = Math.min(...heights)
    const to = Math.max(...heights)
    const free = [
      this.leftX,
      preferredAnchorX(a, b, 0, 1),
      preferredAnchorX(b, a, 0, 1),
      ...ends.flatMap(end => [end.from, end.to, end.from - SLOT_GAP, end.to + SLOT_GAP]),
    ].filter(x => x >= this.leftX && x <= this.rightX && ends.every(end => x <= end.from || x >= end.to))
    const cost = (x: number): number =>
      Math.abs(near(a, x) - x) +
      Math.abs(near(b, x) - x) +
      this.slots.filter(item => Math.abs(item.x - x) < SLOT_GAP && item.from < to && item.to > from).length *
        OVERLAP_PENALTY
    const x = free.reduce((best, item) => (cost(item) < cost(best) ? item : best), this.leftX)
    this.slots.push({ x, from, to })
    return x
  }

  /** Chooses and reserves the free attachment point nearest to `wanted` on the top (-1) or bottom (1) side of a bar. */
  private reserveAnchor(bar: OperationBar, side: number, wanted: number): number {
    const min = bar.fromX + INSET
    const max = Math.max(min, bar.toX - INSET)
    const clamped = clamp(wanted, min, max)
    const isFree = (x: number): boolean =>
      this.anchors.every(item => item.bar !== bar || item.side !== side || Math.abs(item.x - x) >= ANCHOR_GAP)
    let x = clamped
    for (let offset = 0; offset <= max - min; offset += ANCHOR_GAP / 2) {
      const found = [clamped - offset, clamped + offset].find(item => item >= min && item <= max && isFree(item))
      if (found === undefined) continue
      x = found
      break
    }
    this.anchors.push({ bar, side, x })
    return Math.round(x)
  }
}

/**
 * Returns the preferred x at which arrow `nth` of `total` attaches to `bar`: where the two bars overlap in time, or
 * else at the end nearest to `other`. Arrows between the same two bars run in parallel, or are nested if the bars are
 * at the same height (`sameRow`).
 */
function preferredAnchorX(bar: OperationBar, other: OperationBar, nth: number, total: number, sameRow = false): number {
  const from = Math.max(bar.fromX, other.fromX)
  const to = Math.min(bar.toX, other.toX)
  const narrow = Math.min(bar.toX - bar.fromX, other.toX - other.fromX) - 2 * INSET
  const side = Math.min(clamp(sameRow ? 0 : (from - to) / 3, SPACING_MIN, SPACING_MAX), narrow / Math.max(1, total - 1))
  if (from < to) return (from + to) / 2 + ((total - 1) / 2 - nth) * side
  return bar.toX <= other.fromX
    ? bar.toX - INSET - nth * side
    : bar.fromX + INSET + (sameRow ? nth : total - 1 - nth) * side
}

const formatPoint = (x: number, y: number): string => `${formatCoordinate(x)} ${formatCoordinate(y)}`

/**
 * Returns a cubic Bézier curve that is vertical at both ends. `startOffset` and `endOffset` are the vertical offsets of
 * its control points.
 */
function bezierRoute(a: Point, b: Point, startOffset: number, endOffset = -startOffset): ArrowRoute {
  const c1 = a.y + startOffset
  const c2 = b.y + endOffset
  const points = Array.from({ length: CURVE_SAMPLES + 1 }, (_, n): Point => ({
    x: bezier(n / CURVE_SAMPLES, a.x, a.x, b.x, b.x),
    y: bezier(n / CURVE_SAMPLES, a.y, c1, c2, b.y),
  }))
  return {
    path: `M${formatPoint(a.x, a.y)}C${formatPoint(a.x, c1)} ${formatPoint(b.x, c2)} ${formatPoint(b.x, b.y)}`,
    points,
  }
}

/** Joins two curves with a straight segment. */
function joinRoutes(first: ArrowRoute, last: ArrowRoute): ArrowRoute {
  return { path: first.path + last.path.replace(/^M/, 'L'), points: [...first.points, ...last.points] }
}

const bezier = (t: number, a: number, b: number, c: number, d: number): number =>
  (1 - t) * (1 - t) * (1 - t) * a + 3 * (1 - t) * (1 - t) * t * b + 3 * (1 - t) * t * t * c + t * t * t * d
