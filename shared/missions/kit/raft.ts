// Terms and votes as in Raft (Ongaro and Ousterhout, 2014, section 5.2), shared by the missions that elect a leader.

import type { Extractor } from '../../invariants/common/extractors.ts'
import type { VoteCast, VoteRequestDelivered } from '../../invariants/consensus/elections.ts'
import type { MessageModel } from '../../sim/model/mission-model.ts'
import type { InboxMessage, MissionTypes, NodeId } from '../../sim/model/types.ts'

export type RaftRole = 'follower' | 'candidate' | 'leader'

/** How much of a node's icon is filled in each role. */
export const ROLE_FILL = { follower: 'empty', candidate: 'third', leader: 'full' } as const

export type RequestVote = { kind: 'request-vote'; term: number }
export type Vote = { kind: 'vote'; term: number; granted: boolean }

export const voteMessages: { 'request-vote': MessageModel<RequestVote>; vote: MessageModel<Vote> } = {
  'request-vote': {
    family: 'ask',
    idLabel: 'ask-vote',
    subject: message => `${message.term}`,
  },
  vote: {
    family: 'answer',
    subject: message => `${message.term}`,
    isHollow: message => !message.granted,
  },
}

/**
 * Returns the highest value, such as a log index or a time, that a majority has acknowledged. `acks` holds the peers'
 * values; the leader itself always counts. Returns null if too few peers have acknowledged anything.
 */
export function highestAckedByMajority(acks: { readonly [peer: NodeId]: number }, majority: number): number | null {
  let highest: number | null = null
  for (const peer in acks) {
    const value = acks[peer] as number
    let count = 0
    for (const other in acks) if ((acks[other] as number) >= value) count++
    if (count >= majority - 1 && (highest === null || value > highest)) highest = value
  }
  return highest
}

/** Returns the other candidate for which the node has already voted in the term of `request`, or null. */
export const conflictingVote = (
  { disk }: { disk: { term: number; votedFor: NodeId | null } },
  request: InboxMessage<{ term: number }>,
): NodeId | null => (request.body.term === disk.term && disk.votedFor !== request.from ? disk.votedFor : null)

/** The mission types that the extractors below need. They ignore a mission's other messages. */
interface Voting extends MissionTypes {
  message: RequestVote | Vote
}

/** Extracts the votes that nodes cast. A RequestVote counts as the candidate's vote for itself. */
export const votesCast: Extractor<VoteCast, Voting> = {
  sent({ node, to, body }) {
    const candidate = body.kind === 'request-vote' ? node : body.kind === 'vote' && body.granted ? to : null
    return candidate === null ? null : { node, term: body.term, to: candidate }
  },
}

export const voteRequestsDelivered: Extractor<VoteRequestDelivered, Voting> = {
  delivered: ({ node, from, body }) => (body.kind === 'request-vote' ? { node, term: body.term, from } : null),
}
