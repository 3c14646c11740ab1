// What the start positions (scripted initial states) of Paxos share: each is about one flight and one decision of A.

import type { PositionModel } from '../../../sim/model/start-position.ts'
import type { NodeId, SimMs } from '../../../sim/model/types.ts'
import type { ScriptedRequest } from '../../../sim/model/workload.ts'
import type { AcceptorState, Gate, Message, PaxosTypes } from '../state.ts'

export const START_POSITION_FLIGHT = 1

export type AcceptorStates = { readonly [node: NodeId]: Omit<AcceptorState, 'flight'> }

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
export const requestGate = (atMs: SimMs, node: NodeId, requestedValue: Gate): ScriptedRequest<PaxosTypes> => ({
  atMs,
  node,
  operation: { kind: 'assign-gate', flight: START_POSITION_FLIGHT, requestedValue },
})
