// How many nodes must suspect a peer before it loses its jobs. With a `suspicionQuorum` of one, a node acts on its own
// suspicion. With two, its suspicion needs a second opinion, which arrives on another peer's heartbeat. One bad link
// or one hasty node then moves no job, but a real crash is acted on later, and a node that is cut off cannot act.
//
// Redis Sentinel makes the same distinction ("High availability with Redis Sentinel", section "SDOWN and ODOWN failure
// state"). Its subjectively down state is a suspicion here, and its objectively down state a confirmed suspicion.
// Sentinel asks its peers for their opinions. Here they travel on the heartbeats.

import type { NodeId } from '../../sim/model/types.ts'
import type { Self } from './state.ts'

export const needsSecondOpinion = ({ timings }: Self): boolean => timings.suspicionQuorum > 1

/** Returns the other peers that suspect a peer, according to their latest heartbeats. An old opinion expires. */
export const othersSuspecting = ({ peers, memory, clockMs, timings }: Self, peer: NodeId): NodeId[] =>
  peers.filter(other => {
    const opinion = memory.peers[other]?.opinion
    return opinion?.suspects.includes(peer) === true && clockMs - opinion.atMs < timings.normalGapMs
  })

/** Returns whether the node's own suspicion of a peer makes a quorum with the others', or would make one. */
export const hasQuorum = (self: Self, peer: NodeId): boolean =>
  1 + othersSuspecting(self, peer).length >= self.timings.suspicionQuorum

/** Returns whether the node suspects a peer, which still keeps its jobs and gets new ones. */
export function isUnconfirmed({ memory }: Self, peer: NodeId): boolean {
  const state = memory.peers[peer]
  return state?.belief === 'suspected' && state.confirmation === null
}

/** Returns whether a suspect has lost its jobs. It gets none until the node trusts it again, whatever the others do. */
export function isConfirmed({ memory }: Self, peer: NodeId): boolean {
  const state = memory.peers[peer]
  return state?.belief === 'suspected' && state.confirmation !== null
}
