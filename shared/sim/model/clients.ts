// What a simulated client remembers, and what it may complain about. A complaint is computed from one client's own
// requests and replies, so a node that receives it learns only what that client could have told it.

import type { Json, MissionTypes, NodeId, RequestId, SimMs } from './types.ts'

/** A request that has ended. */
export interface FinishedRequest<S extends MissionTypes = MissionTypes> {
  /** The number of the request among those of its client, from 1. */
  n: number
  /** The node that the client contacted last. */
  node: NodeId
  operation: S['operation']
  /** Null if the request timed out or the node was unreachable. */
  reply: S['reply'] | null
  startedMs: SimMs
  endedMs: SimMs
  /** Set once a complaint has named this request as the one that went wrong. */
  isHarmed?: true
}

/** What a client tells a node: evidence, not blame. */
export interface Complaint {
  /** The key of its sentence under `complaints` in the mission's catalogue. */
  code: string
  /** The arguments of that sentence. They may include durations, but no true time, which no node may know. */
  values: { readonly [name: string]: Json }
}

/** Something wrong that a client has found in its own history. */
export interface Anomaly<S extends MissionTypes = MissionTypes> extends Complaint {
  /**
   * The id of the invariant that the anomaly proves violated, or the graver of two that the client cannot tell apart.
   * Null for a cost that correct nodes can cause too.
   */
  invariant: string | null
  /** The request that went wrong. It no longer counts as served, and gets no second complaint. */
  harmed: FinishedRequest<S>
  /** The other requests that show the anomaly. Their nodes receive the complaint too. */
  evidence: readonly FinishedRequest<S>[]
}

/** Returns the id of a client's `n`-th request. */
export const requestIdOf = (client: number, n: number): RequestId => `c${client}/${n}`
