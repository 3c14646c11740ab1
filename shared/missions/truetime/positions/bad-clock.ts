// B's clock drifts more than it may, and correct play no longer keeps the invariants.

import type { PositionModel } from '../../../sim/model/start-position.ts'
import { MASTER_COUNT } from '../state.ts'
import type { TrueTimeTypes } from '../state.ts'
import { driftStep, outageStep, OWNERS } from './faults.ts'

export const BAD_DRIFT_PERCENT = -30

export const badClock: PositionModel<TrueTimeTypes> = {
  nodes: OWNERS.length + MASTER_COUNT,
  minutes: 3,
  seats: ['B', 'A', 'C', 'D', 'E'],
  initialState: (_id, { disk, memory }) => ({ disk, memory }),
  faultPlan: [driftStep(['B'], BAD_DRIFT_PERCENT, null), outageStep(['B'], 0, null)],
}
