// The time axis of a sequence diagram. A round has latencies of 0.3 s beside pauses of 40 s, so it keeps the order
// of events but not their proportions: it gives room to what must be drawn, and shares the rest by duration.

import type { SimMs } from '#shared/sim/model/types.ts'
import { sumBy } from '#shared/util/arithmetic.ts'

/** A stretch of time, and the width that it needs. */
export interface Demand {
  fromMs: SimMs
  toMs: SimMs
  width: number
}

/** The x of each instant at which something happens. Both increase strictly. */
export type TimeAxis = readonly { atMs: SimMs; x: number }[]

const STEP_WIDTH_MIN = 3
/** A stretch without events is quiet from this duration on. */
const QUIET_MS = 6_000
const QUIET_WIDTH = 56
/** A longer stretch without events gets no larger share of the room. */
const WEIGHED_MS_MAX = 2_000

const widthOf = (steps: readonly Demand[]): number => sumBy(steps, step => step.width)
const durationOf = ({ fromMs, toMs }: Demand): number => toMs - fromMs
const weightOf = (step: Demand): number => Math.sqrt(Math.min(durationOf(step), WEIGHED_MS_MAX))

/** Widens the steps within a demand until they meet it, unless that takes more than `budget`. */
function widen(steps: readonly Demand[], { fromMs, toMs, width }: Demand, budget = Infinity): void {
  const within = steps.filter(step => step.fromMs >= fromMs && step.toMs <= toMs)
  const missing = width - widthOf(within)
  if (missing <= 0 || missing > budget) return
  const weight = sumBy(within, weightOf)
  for (const step of within) step.width += (missing * weightOf(step)) / weight
}

/**
 * Builds an axis from `left` to `right`, or beyond if the `required` demands take more. The `optional` ones are met in
 * their order, as far as there is room.
 */
export function buildTimeAxis(
  required: readonly Demand[],
  optional: readonly Demand[],
  left: number,
  right: number,
): TimeAxis {
  const instants = new Set([...required, ...optional].flatMap(({ fromMs, toMs }) => [fromMs, toMs]))
  const [firstMs = 0, ...later] = [...instants].sort((a, b) => a - b)
  const steps = later.map((toMs, index) => ({ fromMs: later[index - 1] ?? firstMs, toMs, width: STEP_WIDTH_MIN }))
  const quiet = steps.filter(step => durationOf(step) >= QUIET_MS).map(step => ({ ...step, width: QUIET_WIDTH }))
  // Short demands go first, because their room also counts for the longer ones around them.
  for (const demand of required.toSorted((a, b) => durationOf(a) - durationOf(b))) widen(steps, demand)
  for (const demand of [...optional, ...quiet]) widen(steps, demand, right - left - widthOf(steps))
  widen(steps, { fromMs: firstMs, toMs: Infinity, width: right - left })
  let x = left
  return [{ atMs: firstMs, x }, ...steps.map(({ toMs, width }) => ({ atMs: toMs, x: (x += width) }))]
}

/** Returns the x of any instant. One outside the axis is at its nearer end. */
export function xAt(axis: TimeAxis, atMs: SimMs): number {
  const index = axis.findLastIndex(point => point.atMs <= atMs)
  const before = axis[index]
  const after = axis[index + 1]
  if (before === undefined || after === undefined) return (before ?? after)?.x ?? 0
  return before.x + ((after.x - before.x) * (atMs - before.atMs)) / (after.atMs - before.atMs)
}

/** Returns the instant at an x of an axis that is linear. It can lie outside the axis. */
export function timeAt(axis: TimeAxis, x: number): SimMs {
  const [first = { atMs: 0, x: 0 }] = axis
  const last = axis.at(-1) ?? first
  return first.atMs + ((x - first.x) * (last.atMs - first.atMs)) / (last.x - first.x)
}

/** Returns the quiet stretches that are drawn at less than half the scale of the busy ones. */
export function findCompressed(axis: TimeAxis): Demand[] {
  const steps = axis.flatMap(({ atMs, x }, index) => {
    const next = axis[index + 1]
    return next === undefined ? [] : { fromMs: atMs, toMs: next.atMs, width: next.x - x }
  })
  const busy = steps.filter(step => durationOf(step) < QUIET_MS)
  const busyScale = widthOf(busy) / sumBy(busy, durationOf)
  return steps.filter(step => durationOf(step) >= QUIET_MS && step.width / durationOf(step) < busyScale / 2)
}
