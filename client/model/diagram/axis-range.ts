import type { ViolationWalkthrough } from '../replay/replay.ts'
import type { Axis } from './axis.ts'

/** The visible range of an axis, in the axis's units. */
export interface AxisRange {
  from: number
  to: number
}

/**
 * Padding on each side of a violation's witness (the facts that demonstrate it): about the latency of a slow message.
 */
const PAD_MS = 6_000
/**
 * Widest range that is chosen to show a witness. Of a longer witness only the end is shown, because minutes of messages
 * are unreadable.
 */
export const RANGE_MS_MAX = 60_000
const PAGE_MS = 24_000
/** Page width in Lamport clock steps. The next two constants are also for the logical axis. */
const PAGE_STEPS = 60
const PAD_STEPS = 8
const RANGE_STEPS_MAX = 160
/** Narrowest range, in ms or Lamport clock steps. */
const RANGE_MIN: { readonly [K in Axis['kind']]: number } = { true: 200, logical: 4 }
/** How far the range may extend past the ends of the round, as a share of its width. */
const OVERSCROLL_SHARE = 0.05

/** Clamps a range's width and position to the round. */
export function clampRange(axis: Axis, view: AxisRange): AxisRange {
  const width = Math.max(
    Math.min(RANGE_MIN[axis.kind], axis.end),
    Math.min(view.to - view.from, axis.end * (1 + 2 * OVERSCROLL_SHARE)),
  )
  const middle = (view.from + view.to) / 2
  const overscroll = Math.max(width * OVERSCROLL_SHARE, (width - axis.end) / 2)
  const from = Math.max(-overscroll, Math.min(axis.end + overscroll - width, middle - width / 2))
  return { from, to: from + width }
}

/** Returns the range that shows a violation with its witness or, without one, the page that contains the cursor. */
export function defaultRange(axis: Axis, walk: ViolationWalkthrough | null, cursor: number): AxisRange {
  const isLogical = axis.kind === 'logical'
  const page = isLogical ? PAGE_STEPS : PAGE_MS
  if (walk === null) {
    const from = Math.floor(cursor / page) * page
    return clampRange(axis, { from: from - page / 10, to: from + page * 1.1 })
  }
  const pad = isLogical ? PAD_STEPS : PAD_MS
  const max = isLogical ? RANGE_STEPS_MAX : RANGE_MS_MAX
  // A violation is not an event at a node, so it has no logical time.
  const positions = [
    ...walk.steps.map(({ fact }) => fact.n),
    ...(isLogical && walk.steps.length > 0 ? [] : [walk.n]),
  ].map(n => axis.positionOf(n))
  const last = Math.max(...positions)
  return clampRange(axis, { from: Math.max(last + pad - max, Math.min(...positions) - pad), to: last + pad })
}

export function fullRange(axis: Axis): AxisRange {
  return clampRange(axis, { from: 0, to: axis.end })
}

/** Zooms around `anchor`. A `factor` above 1 zooms out. */
export function zoomRange(axis: Axis, view: AxisRange, factor: number, anchor: number): AxisRange {
  return clampRange(axis, { from: anchor - (anchor - view.from) * factor, to: anchor + (view.to - anchor) * factor })
}

/** Pans by a share of the range's width. Positive values move later. */
export function panRange(axis: Axis, view: AxisRange, share: number): AxisRange {
  const distance = (view.to - view.from) * share
  return clampRange(axis, { from: view.from + distance, to: view.to + distance })
}

/**
 * Returns the range unchanged if it contains `position`. Otherwise moves it by whole pages, which overlap by a tenth.
 */
export function pageToPosition(axis: Axis, view: AxisRange, position: number): AxisRange {
  if (position >= view.from && position <= view.to) return view
  const page = (view.to - view.from) * 0.9
  return clampRange(axis, {
    from: view.from + Math.floor((position - view.from) / page) * page,
    to: view.to + Math.floor((position - view.from) / page) * page,
  })
}

const TICKS_MS: readonly number[] = [
  100, 200, 500, 1_000, 2_000, 5_000, 10_000, 20_000, 60_000, 120_000, 300_000, 600_000, 1_200_000, 3_600_000,
]
const TICK_STEPS: readonly number[] = [
  1, 2, 5, 10, 20, 50, 100, 200, 500, 1_000, 2_000, 5_000, 10_000, 20_000, 50_000, 100_000,
]

/** Returns tick positions at a round interval that divides the range into at most `max` parts. */
export function axisTicks(axis: Axis, view: AxisRange, max: number): number[] {
  const intervals = axis.kind === 'true' ? TICKS_MS : TICK_STEPS
  const interval = intervals.find(candidate => (view.to - view.from) / candidate <= max) ?? (intervals.at(-1) as number)
  const first = Math.ceil(Math.max(0, view.from) / interval)
  const last = Math.floor(Math.min(axis.end, view.to) / interval)
  return Array.from({ length: Math.max(0, last - first + 1) }, (_, n) => (first + n) * interval)
}
