import type { ViolationWalkthrough } from '../replay/replay.ts'
import type { Axis } from './axis.ts'

/** The visible range of an axis, in the axis's units. */
export interface View {
  from: number
  to: number
}

/** Padding on each side of a witness: about the latency of a slow message. */
const PAD_MS = 6_000
/** A longer witness is shown only by its end, because minutes of messages are unreadable. */
export const STRETCH_MS_MAX = 60_000
const PAGE_MS = 24_000
/** Page width in Lamport clock steps. The next two constants are also for the logical axis. */
const PAGE_STEPS = 60
const PAD_STEPS = 8
const STRETCH_STEPS_MAX = 160
/** Narrowest range, in ms or Lamport clock steps. */
const RANGE_MIN: { readonly [K in Axis['kind']]: number } = { true: 200, logical: 4 }
/** How far the range may extend past the ends of the round, as a share of its width. */
const BEYOND = 0.05

/** Clamps a range's width and position to the round. */
export function within(axis: Axis, view: View): View {
  const width = Math.max(
    Math.min(RANGE_MIN[axis.kind], axis.end),
    Math.min(view.to - view.from, axis.end * (1 + 2 * BEYOND)),
  )
  const middle = (view.from + view.to) / 2
  const beyond = Math.max(width * BEYOND, (width - axis.end) / 2)
  const from = Math.max(-beyond, Math.min(axis.end + beyond - width, middle - width / 2))
  return { from, to: from + width }
}

/** Returns the range that shows a violation with its witness or, without one, the page that contains the cursor. */
export function fitted(axis: Axis, walk: ViolationWalkthrough | null, cursor: number): View {
  const logical = axis.kind === 'logical'
  const page = logical ? PAGE_STEPS : PAGE_MS
  if (walk === null) {
    const from = Math.floor(cursor / page) * page
    return within(axis, { from: from - page / 10, to: from + page * 1.1 })
  }
  const pad = logical ? PAD_STEPS : PAD_MS
  const max = logical ? STRETCH_STEPS_MAX : STRETCH_MS_MAX
  // A violation is not an event at a node, so it has no logical time.
  const at = [...walk.steps.map(({ fact }) => fact.n), ...(logical && walk.steps.length > 0 ? [] : [walk.n])].map(n =>
    axis.of(n),
  )
  const last = Math.max(...at)
  return within(axis, { from: Math.max(last + pad - max, Math.min(...at) - pad), to: last + pad })
}

export function whole(axis: Axis): View {
  return within(axis, { from: 0, to: axis.end })
}

/** Zooms around `anchor`. A `factor` above 1 zooms out. */
export function zoomed(axis: Axis, view: View, by: number, round: number): View {
  return within(axis, { from: round - (round - view.from) * by, to: round + (view.to - round) * by })
}

/** Pans by a share of the range's width. Positive values move later. */
export function panned(axis: Axis, view: View, share: number): View {
  const by = (view.to - view.from) * share
  return within(axis, { from: view.from + by, to: view.to + by })
}

/**
 * Returns the range unchanged if it contains `position`. Otherwise moves it by whole pages, which overlap by a tenth.
 */
export function following(axis: Axis, view: View, place: number): View {
  if (place >= view.from && place <= view.to) return view
  const page = (view.to - view.from) * 0.9
  return within(axis, {
    from: view.from + Math.floor((place - view.from) / page) * page,
    to: view.to + Math.floor((place - view.from) / page) * page,
  })
}

const TICKS_MS: readonly number[] = [
  100, 200, 500, 1_000, 2_000, 5_000, 10_000, 20_000, 60_000, 120_000, 300_000, 600_000, 1_200_000, 3_600_000,
]
const TICK_STEPS: readonly number[] = [
  1, 2, 5, 10, 20, 50, 100, 200, 500, 1_000, 2_000, 5_000, 10_000, 20_000, 50_000, 100_000,
]

/** Returns tick positions at a round interval that divides the range into at most `max` parts. */
export function ticksOf(axis: Axis, view: View, max: number): number[] {
  const choice = axis.kind === 'true' ? TICKS_MS : TICK_STEPS
  const every = choice.find(one => (view.to - view.from) / one <= max) ?? (choice.at(-1) as number)
  const first = Math.ceil(Math.max(0, view.from) / every)
  const last = Math.floor(Math.min(axis.end, view.to) / every)
  return Array.from({ length: Math.max(0, last - first + 1) }, (_, n) => (first + n) * every)
}
