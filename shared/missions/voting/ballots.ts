import type { MessageSpec } from '../../sim/model/mission.ts'
import type { InboxMessage, NodeId, Self } from '../../sim/model/types.ts'

/** Terms and votes as Raft has them (Ongaro and Ousterhout, 2014, section 5.2), for missions that elect a leader. */

export type Role = 'follower' | 'candidate' | 'leader'

/** How full a node is drawn in each role. */
export const FILL = { follower: 'empty', candidate: 'third', leader: 'full' } as const

export type AskVote = { kind: 'ask-vote'; term: number }
export type Vote = { kind: 'vote'; term: number; granted: boolean }

export const ballotMessages: { 'ask-vote': MessageSpec<AskVote>; vote: MessageSpec<Vote> } = {
  'ask-vote': { glyph: 'R', family: 'ask', name: 'REQUEST_VOTE', subject: message => `${message.term}` },
  vote: {
    glyph: 'V',
    family: 'answer',
    name: 'VOTE',
    subject: message => `${message.term}`,
    isHollow: message => !message.granted,
  },
}

/** How many nodes are more than half of the cluster. */
export function majority(self: Pick<Self, 'peers'>): number {
  return ((self.peers.length + 1) >> 1) + 1
}

/**
 * The latest time, or the highest index, that enough peers to make a majority with the leader have acknowledged; null
 * while too few have.
 */
export function latestOfMajority(acks: { readonly [peer: NodeId]: number }, majority: number): number | null {
  let best: number | null = null
  for (const peer in acks) {
    const at = acks[peer] as number
    let asLate = 0
    for (const other in acks) if ((acks[other] as number) >= at) asLate++
    if (asLate >= majority - 1 && (best === null || at > best)) best = at
  }
  return best
}

/** The node that has the vote for which a letter asks, if that is another than its sender. */
export const otherVote = (
  { disk }: { disk: { term: number; votedFor: NodeId | null } },
  { from, body }: InboxMessage<{ term: number }>,
): NodeId | null => (body.term === disk.term && disk.votedFor !== from ? disk.votedFor : null)
