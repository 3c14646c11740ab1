// The nodes and the faults that the start positions share. The stages' plans have these faults too.

import type { PlannedFault } from '../../../sim/model/plan.ts'
import type { NodeId, SimMs } from '../../../sim/model/types.ts'
import { faultBetween } from '../../kit/stages.ts'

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
