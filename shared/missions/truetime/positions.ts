// The start positions of `truetime`, without their text.

import type { PlannedFault } from '../../sim/model/plan.ts'
import type { PositionModel } from '../../sim/model/start-position.ts'
import type { NodeId, SimMs } from '../../sim/model/types.ts'
import { faultBetween } from '../kit/stages.ts'
import type { Bounds } from './clock.ts'
import { MASTER_COUNT } from './state.ts'
import type { TrueTimeTypes } from './state.ts'

// The nodes and the faults that the start positions share. The stages' plans have these faults too.

export const OWNERS: readonly NodeId[] = ['A', 'B', 'C', 'D', 'E']

/** Returns a step that makes clocks gain this percentage from the start of the round. Null means until healed. */
export const driftStep = (nodes: readonly NodeId[], percent: number, durationMs: number | null): PlannedFault =>
  faultBetween(0, durationMs, 'clock-drift', { nodes, msPerSecond: 10 * percent })

/** Returns a step that keeps the nodes' polls from the time masters. */
export const outageStep = (nodes: readonly NodeId[], atMs: SimMs, durationMs: number | null): PlannedFault => ({
  do: 'fault',
  atMs,
  type: 'one-way',
  params: { from: nodes, to: ['bot-only'] },
  durationMs,
})

/** Almost as much as a clock may drift. */
const STRONG_DRIFT_PERCENT = 9
/** The drifts end before a longer round starts its plan again, since two at once could exceed the bound. */
const DRIFTS_END_MS = 290_000

/** Returns steps that make the clocks of A, C and so on fast and the others slow, and the reverse from `swapAtMs`. */
export const opposedDrifts = (swapAtMs: SimMs): PlannedFault[] =>
  Object.entries({ 'odd-seats': STRONG_DRIFT_PERCENT, 'even-seats': -STRONG_DRIFT_PERCENT }).flatMap(
    ([seats, percent]) => [
      driftStep([seats], percent, swapAtMs),
      { ...driftStep([seats], -percent, DRIFTS_END_MS - swapAtMs), atMs: swapAtMs },
    ],
  )

// A and B have long been without a time master, and commit wait takes much longer there.

/** What a minute without a time master adds to each end of the interval of a fast clock (A) and a slow one (B). */
export const OUTAGE_WIDENING_MS: { readonly [node: NodeId]: readonly [earlier: number, later: number] } = {
  A: [1_000, 12_000],
  B: [10_000, 1_000],
}

export function afterOutage(id: NodeId, bounds: Bounds): Bounds {
  const [earlierMs, laterMs] = OUTAGE_WIDENING_MS[id] ?? [0, 0]
  return { ...bounds, earliestMs: bounds.earliestMs - earlierMs, latestMs: bounds.latestMs + laterMs }
}

const OUTAGE_MS = 70_000

export const outage: PositionModel<TrueTimeTypes> = {
  nodes: OWNERS.length + MASTER_COUNT,
  minutes: 3,
  seats: OWNERS,
  initialState: (id, { disk, memory }) => ({
    disk,
    memory: { ...memory, bounds: memory.bounds && afterOutage(id, memory.bounds) },
  }),
  faultPlan: [
    driftStep(['A'], 9, null),
    driftStep(['B'], -9, null),
    { ...outageStep(['A', 'B'], 0, OUTAGE_MS), cues: { end: 'healed' } },
  ],
}

// B's clock drifts more than it may, and correct play no longer keeps the invariants.

export const BAD_DRIFT_PERCENT = -30

export const badClock: PositionModel<TrueTimeTypes> = {
  nodes: OWNERS.length + MASTER_COUNT,
  minutes: 3,
  seats: ['B', 'A', 'C', 'D', 'E'],
  initialState: (_id, { disk, memory }) => ({ disk, memory }),
  faultPlan: [driftStep(['B'], BAD_DRIFT_PERCENT, null), outageStep(['B'], 0, null)],
}
