// A proposer must adopt the report with the highest ballot, not the most common one.
//
// B got promises for ballot 12 from A, B and C, and E got promises for 15 from C, D and E. West is chosen, but no node
// knows it. A can reach only B and C: two promises report south, the highest reports west, and A's client wants north.

import { cued, partitionBetween } from '../../kit/stages.ts'
import { requestGate, START_POSITION_FLIGHT } from './script.ts'
import type { AcceptorStates, PositionScript } from './script.ts'

const SOUTH = { promisedBallot: 12, accepted: { ballot: 12, value: 'south' } } as const
const WEST = { promisedBallot: 15, accepted: { ballot: 15, value: 'west' } } as const
const ACCEPTORS: AcceptorStates = { A: SOUTH, B: SOUTH, C: WEST, D: WEST, E: WEST }
/** How long D and E are partitioned from the rest. Only A's client sends requests during that time. */
const PARTITION_MS = 45_000

export const twoGates: PositionScript = {
  nodes: 5,
  minutes: 2,
  seats: ['A'],
  initialState(id, { disk, memory }) {
    const acceptor = ACCEPTORS[id]
    return {
      disk: { ...disk, acceptorStates: acceptor === undefined ? [] : [{ flight: START_POSITION_FLIGHT, ...acceptor }] },
      memory,
    }
  },
  firstRequests: [
    requestGate(2_000, 'A', 'north'),
    ...['D', 'B', 'E'].map((node, index) => requestGate(PARTITION_MS + 12_000 * (index + 1), node, 'south')),
  ],
  faultPlan: [cued(partitionBetween(0, PARTITION_MS, 'D', 'E'), { end: 'healed' })],
  closing: { acceptors: ACCEPTORS, isDecision: ({ kind }) => kind === 'accept' },
}
