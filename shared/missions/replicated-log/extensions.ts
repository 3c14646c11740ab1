// PreVote and CheckQuorum, two extensions of Raft that keep a cluster available when only some links fail. Each is off
// unless the round's header has it. Section numbers refer to Ongaro's dissertation ("Consensus: Bridging Theory and
// Practice", 2014), and the names are those of etcd's raft. protocol.ts has their actions and rules.
//
// PreVote (section 9.6): a node whose election timeout expires first asks whether the others would vote for it, and
// starts the election only if a majority would. Asking changes no term and no vote. A node says no while it hears from
// a leader (section 4.2.3), so one that has lost only its own link to the leader cannot depose it.
//
// CheckQuorum (section 6.2): a leader steps down if no majority has answered it for an election timeout. Otherwise a
// leader that can send but not receive would commit nothing, while its heartbeats prevented every election.
//
// With CheckQuorum, etcd also ignores a RequestVote while it hears from a leader. Here that test applies only to
// PreVotes, so that students vote by the same rule in every round.

import type { ClockMs, NodeId } from '../../sim/model/types.ts'
import { majority } from '../kit/protocol.ts'
import { highestAckedByMajority } from '../kit/raft.ts'
import { mapValues } from '../../util/map-values.ts'
import { isUpToDate } from './log.ts'
import type { Message, PreVote, PreVoteReply, Self } from './state.ts'
import { timeoutMinMs } from './timeouts.ts'

export const usesPreVote = ({ timings }: Self): boolean => timings.preVote === 1
export const usesCheckQuorum = ({ timings }: Self): boolean => timings.checkQuorum === 1

// PreVote

export const isPreVoteReply = (message: Message): message is PreVoteReply =>
  message.kind === 'pre-vote-granted' || message.kind === 'pre-vote-denied'

/** Returns the nodes that would vote for this one, which is among them while it asks. */
export const preVoters = ({ memory: { preVotes = {} } }: Self): NodeId[] =>
  Object.keys(preVotes).filter(node => preVotes[node])

export const hasWonPreVote = (self: Self): boolean => preVoters(self).length >= majority(self)

/** Returns whether the node leads, or has heard from its leader within the minimum election timeout. */
function hasLiveLeader(self: Self): boolean {
  const { role, leader, electionTimerStartedAtMs } = self.memory
  return role === 'leader' || (leader !== null && self.clockMs - electionTimerStartedAtMs < timeoutMinMs(self))
}

/** A PreVote is about the term after its sender's. A node that has not reached that term has its vote in it to give. */
export const mayGrantPreVote = (self: Self, { term, lastLog }: PreVote): boolean =>
  term >= self.disk.term && !hasLiveLeader(self) && isUpToDate(lastLog, self.disk.log)

/** Counts a reply, unless the node has stopped asking, or had asked about another term. */
export function countPreVote({ disk, memory: { preVotes } }: Self, from: NodeId, reply: PreVoteReply): void {
  if (preVotes !== undefined && reply.nextTerm === disk.term + 1) preVotes[from] ||= reply.kind === 'pre-vote-granted'
}

// CheckQuorum

/**
 * Returns when a leader steps down unless it hears from more peers, or null if it never does. A follower acknowledges
 * nothing while its student decides on new entries, so the timeout allows as much time for that as for a vote.
 */
export function stepDownDueAtMs(self: Self): ClockMs | null {
  const { role, lastMessage, electionTimerStartedAtMs: electedAtMs } = self.memory
  if (!usesCheckQuorum(self) || role !== 'leader') return null
  const heardAtMs = mapValues(lastMessage, ({ atMs }) => atMs)
  const sinceMs = Math.max(electedAtMs, highestAckedByMajority(heardAtMs, majority(self)) ?? electedAtMs)
  return sinceMs + timeoutMinMs(self) + self.timings.votingTimeMs
}

export const hasLostQuorum = (self: Self): boolean => self.clockMs >= (stepDownDueAtMs(self) ?? Infinity)
