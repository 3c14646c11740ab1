// What a merge cannot do. The set holds the bookings of a flight's last seat, and a node sells the seat if its replica
// has none. During a partition both sides sell it. The replicas then converge, on two bookings.

import type { PositionModel } from '../../../sim/model/start-position.ts'
import { cued, partitionBetween } from '../../kit/stages.ts'
import { NEVER_ADDED } from '../state.ts'
import type { CrdtTypes } from '../state.ts'
import { SMALL_SIDE } from '../workload.ts'

const SEAT_HEAL_AT_MS = 34_000

export const lastSeat: PositionModel<CrdtTypes> = {
  nodes: 5,
  minutes: 2,
  seats: ['A', 'C', 'B', 'D', 'E'],
  initialState: (_id, { memory }) => ({ disk: { items: { booking: NEVER_ADDED } }, memory }),
  faultPlan: [cued(partitionBetween(0, SEAT_HEAL_AT_MS, ...SMALL_SIDE), { end: 'healed' })],
}
