// The start positions. In `outage`, A and B have long been without a time master, and commit wait takes much longer
// there. In `bad-clock`, B's clock drifts more than it may, and correct play no longer keeps the invariants.

import type { PlannedFault } from '../../sim/model/plan.ts'
import type { NodeId, SimMs } from '../../sim/model/types.ts'
import type { PositionSetup } from '../kit/protocol.ts'
import type { Bounds } from './clock.ts'
import { MASTER_COUNT } from './state.ts'
import type { TrueTimeTypes } from './state.ts'

/** play/positions.ts adds the text. */
type Position = PositionSetup<TrueTimeTypes>

export const OWNERS: readonly NodeId[] = ['A', 'B', 'C', 'D', 'E']

/** Returns a step that makes clocks gain this percentage from the start of the round. Null means until healed. */
export const driftStep = (nodes: readonly NodeId[], percent: number, durationMs: number | null): PlannedFault => ({
  do: 'fault',
  atMs: 0,
  type: 'clock-drift',
  params: { nodes, msPerSecond: 10 * percent },
  durationMs,
})

/** Returns a step that keeps the nodes' polls from the time masters. */
export const outageStep = (nodes: readonly NodeId[], atMs: SimMs, durationMs: number | null): PlannedFault => ({
  do: 'fault',
  atMs,
  type: 'one-way',
  params: { from: nodes, to: ['bot-only'] },
  durationMs,
})

/** What a minute without a time master adds to each end of the interval of a fast clock (A) and a slow one (B). */
export const OUTAGE_WIDENING_MS: { readonly [node: NodeId]: readonly [earlier: number, later: number] } = {
  A: [1_000, 12_000],
  B: [10_000, 1_000],
}

export function afterOutage(id: NodeId, bounds: Bounds): Bounds {
  const [earlierMs, laterMs] = OUTAGE_WIDENING_MS[id] ?? [0, 0]
  return { ...bounds, earliestMs: bounds.earliestMs - earlierMs, latestMs: bounds.latestMs + laterMs }
}

export const OUTAGE_MS = 70_000

export const outage: Position = {
  nodes: OWNERS.length + MASTER_COUNT,
  minutes: 3,
  seats: OWNERS,
  initialState: (id, { disk, memory }) => ({
    disk,
    memory: { ...memory, bounds: memory.bounds && afterOutage(id, memory.bounds) },
  }),
  faultPlan: [driftStep(['A'], 9, null), driftStep(['B'], -9, null), outageStep(['A', 'B'], 0, OUTAGE_MS)],
}

export const BAD_DRIFT_PERCENT = -30

export const badClock: Position = {
  nodes: OWNERS.length + MASTER_COUNT,
  minutes: 3,
  seats: ['B', 'A', 'C', 'D', 'E'],
  initialState: (_id, { disk, memory }) => ({ disk, memory }),
  faultPlan: [driftStep(['B'], BAD_DRIFT_PERCENT, null), outageStep(['B'], 0, null)],
}
