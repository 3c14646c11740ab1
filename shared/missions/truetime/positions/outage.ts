// A and B have long been without a time master, and commit wait takes much longer there.

import type { NodeId } from '../../../sim/model/types.ts'
import type { PositionModel } from '../../../sim/model/start-position.ts'
import type { Bounds } from '../clock.ts'
import { MASTER_COUNT } from '../state.ts'
import type { TrueTimeTypes } from '../state.ts'
import { driftStep, outageStep, OWNERS } from './faults.ts'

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
