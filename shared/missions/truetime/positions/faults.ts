// The nodes and the faults that the start positions share. The usual fault plan has these faults too.

import type { PlannedFault } from '../../../sim/model/plan.ts'
import type { NodeId, SimMs } from '../../../sim/model/types.ts'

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
