import type { NodeId } from '../../sim/model/types.ts'

/**
 * An action of a node as leader of a term, such as sending a heartbeat or replying to a client. It occurs repeatedly
 * while the node leads.
 */
export interface LeaderEvent {
  node: NodeId
  term: number
}

/** A vote that `node` casts in a term. A candidate votes for itself. */
export interface VoteCast {
  node: NodeId
  term: number
  to: NodeId
}

/** The delivery of a vote request from the candidate `from` to `node`. */
export interface VoteRequestDelivered {
  node: NodeId
  term: number
  from: NodeId
}

/** The delivery of a vote from the voter `from` to the candidate `node`. */
export interface VoteDelivered {
  node: NodeId
  term: number
  from: NodeId
}
