// What the start positions (scripted initial states) of Paxos share: each is about one flight and one decision of A.

import type { MissionStep } from '../../sim/model/plan.ts'
import type { PositionModel } from '../../sim/model/start-position.ts'
import type { NodeId, SimMs } from '../../sim/model/types.ts'
import type { ScriptedRequest } from '../../sim/model/workload.ts'
import { cued, faultBetween, partitionBetween } from '../kit/stages.ts'
import { acceptorState } from './protocol.ts'
import type { AcceptorState, Disk, Gate, Message, PaxosTypes } from './state.ts'

export const START_POSITION_FLIGHT = 1

type AcceptorStates = { readonly [node: NodeId]: Omit<AcceptorState, 'flight'> }

/** A start position without its text, which play/positions.ts adds. */
export interface PositionScript extends PositionModel<PaxosTypes> {
  closing: {
    /** The states that the closing question's picture shows. */
    acceptors: AcceptorStates
    /** Selects the message that shows what A decided. */
    isDecision(this: void, message: Message): boolean
  }
}

/** Returns a client's request for the gate of that flight. */
const requestGate = (atMs: SimMs, node: NodeId, requestedValue: Gate): ScriptedRequest<PaxosTypes> => ({
  atMs,
  node,
  operation: { kind: 'assign-gate', flight: START_POSITION_FLIGHT, requestedValue },
})

// A proposer must adopt the report with the highest ballot, not the most common one.
//
// B got promises for ballot 12 from A, B and C, and E got promises for 15 from C, D and E. West is chosen, but no node
// knows it. A can reach only B and C: two promises report south, the highest reports west, and A's client wants north.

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

// A promise must survive a crash.
//
// Only A can reach both proposers, so both majorities need it. A promises ballot 14 to D and 15 to E, and crashes
// before it accepts anything. D's delayed Accept arrives after the restart, and only the promise on A's disk keeps it
// from a majority.

const NORTH = { promisedBallot: 14, accepted: { ballot: 14, value: 'north' } } as const
const ACCEPTORS_AT_RESTART: AcceptorStates = {
  A: { promisedBallot: 15, accepted: null },
  B: WEST,
  C: NORTH,
  D: NORTH,
  E: WEST,
}
/** The scripted part is over by this time, whatever A decides. */
const SCRIPT_END_MS = 75_000
/** D backs off until its client has timed out, because a new ballot would replace the promise under test. */
const D_BACKOFF_MS = 60_000

const blockLinks = (from: string[], to: string[]): MissionStep =>
  faultBetween(0, SCRIPT_END_MS, 'one-way', { from, to })

const faultPlan: readonly MissionStep[] = [
  blockLinks(['B', 'E'], ['C', 'D']),
  blockLinks(['C', 'D'], ['B', 'E']),
  {
    ...faultBetween(0, SCRIPT_END_MS, 'hold', { from: ['D'], to: ['A'] }),
    when: { kind: 'reached', milestone: 'a-has-promised' },
  },
  {
    ...faultBetween(0, 7_000, 'crash', { nodes: ['A'] }),
    id: 'a-crashes',
    when: { kind: 'reached', milestone: 'e-has-proposed' },
    cues: { end: 'restarted' },
  },
  // Ends all faults, which restarts A and releases D's Accept.
  { do: 'halt', atMs: 0, when: { kind: 'after', fault: 'a-crashes', ms: 2_000 } },
]

const acceptorAtSeat = (disks: readonly Disk[], seat: number) =>
  disks[seat] && acceptorState(disks[seat], START_POSITION_FLIGHT)

export const lateMessage: PositionScript = {
  nodes: 5,
  minutes: 2,
  seats: ['A'],
  initialState: (id, { disk, memory }) => ({ disk: id === 'D' ? { ...disk, backoffMs: D_BACKOFF_MS } : disk, memory }),
  firstRequests: [
    requestGate(1_000, 'D', 'north'),
    requestGate(10_000, 'E', 'west'),
    requestGate(SCRIPT_END_MS, 'A', 'south'),
    requestGate(SCRIPT_END_MS + 15_000, 'B', 'north'),
  ],
  faultPlan,
  milestones: {
    'a-has-promised': { isReached: disks => (acceptorAtSeat(disks, 0)?.promisedBallot ?? 0) > 0 },
    'e-has-proposed': { isReached: disks => (acceptorAtSeat(disks, 4)?.accepted ?? null) !== null },
  },
  closing: {
    acceptors: ACCEPTORS_AT_RESTART,
    isDecision: message =>
      message.ballot === NORTH.promisedBallot &&
      (message.kind === 'accepted' || (message.kind === 'nack' && message.rejectedKind === 'accept')),
  },
}
