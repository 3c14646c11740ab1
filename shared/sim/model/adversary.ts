// The strategy of the fault `adversary`: a message scheduler that sees the whole cluster, as in the proofs about
// asynchronous systems (Fischer, Lynch and Paterson, 1985). Random faults seldom expose a broken rule before a person
// has moved on, so each mission aims delays and losses at its own rules. An adversary cannot forge or alter a message,
// and a correct protocol therefore stays safe under any strategy.

import type { FinishedRequest } from './clients.ts'
import type { MissionTypes, NodeId, PlayedBy, Rng, Self, SimMs, Stage } from './types.ts'
import type { Clock } from './world.ts'

/** The true state of a cluster, at which the adversary and scripted clients aim. It must not be modified. */
export interface ObservedCluster<S extends MissionTypes = MissionTypes> {
  /** By seat. While a node is down, its `self.memory` is empty. `self.clockMs` is as of the node's last step. */
  nodes: readonly { self: Self<S>; clock: Clock; isUp: boolean; playedBy: PlayedBy }[]
  clients: readonly {
    history: readonly FinishedRequest<S>[]
    pending: { operation: S['operation']; contacted: NodeId; startedMs: SimMs } | null
  }[]
}

/** A message that is about to reach its node. */
export interface AdversaryContext<S extends MissionTypes = MissionTypes> {
  from: NodeId
  to: NodeId
  body: S['message']
  /** 0 for the original, and higher for a duplicate that another fault made. */
  copy: number
  /** How long the adversary has held the message. */
  heldMs: number
  nowMs: SimMs
  stage: Stage | undefined
  cluster: ObservedCluster<S>
  rng: Rng
}

export type AdversaryVerdict = 'deliver' | 'hold' | 'drop'
