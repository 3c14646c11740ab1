// PreVote and CheckQuorum, two extensions of Raft that keep a cluster available when only some links fail. Each is off
// unless the round's header has it. Section numbers refer to Ongaro's dissertation ("Consensus: Bridging Theory and
// Practice", 2014), and the names are those of etcd's raft.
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

import type { ProtocolModel } from '../../sim/model/mission-model.ts'
import type { ClockMs, NodeId } from '../../sim/model/types.ts'
import { field, majority, ruleBuilder } from '../kit/protocol.ts'
import type { ActionDefinitions } from '../kit/protocol.ts'
import { highestAckedByMajority } from '../kit/raft.ts'
import { mapValues } from '../../util/map-values.ts'
import { isUpToDate, lastEntryId } from './log.ts'
import { loseLeader } from './roles.ts'
import type { Message, PreVote, PreVoteReply, ReplicatedLogTypes, Self } from './state.ts'
import { timeoutMinMs } from './timeouts.ts'

export const usesPreVote = ({ timings }: Self): boolean => timings.preVote === 1
const usesCheckQuorum = ({ timings }: Self): boolean => timings.checkQuorum === 1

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

// What the extensions add to the protocol

export const preVoteMessages: Pick<ProtocolModel<ReplicatedLogTypes>['messages'], (PreVote | PreVoteReply)['kind']> = {
  'pre-vote': { family: 'ask', subject: ({ term }) => `${term + 1}` },
  'pre-vote-granted': { idLabel: 'pre-ok', family: 'answer', subject: ({ nextTerm }) => `${nextTerm}` },
  'pre-vote-denied': {
    idLabel: 'pre-no',
    family: 'answer',
    subject: ({ nextTerm }) => `${nextTerm}`,
    isHollow: () => true,
  },
}

type ExtensionKind = 'request-pre-votes' | 'grant-pre-vote' | 'deny-pre-vote' | 'step-down'

export const extensionActions: Pick<ActionDefinitions<ReplicatedLogTypes>, ExtensionKind> = {
  // A PreVote and its replies promise nothing, so they need not wait for the disk.
  'request-pre-votes': {
    refusal: self => (usesPreVote(self) ? null : { code: 'switched-off' }),
    perform(self, _action, out) {
      const { disk, memory } = self
      loseLeader(self)
      memory.preVotes = { [self.id]: true }
      memory.electionTimerStartedAtMs = self.clockMs
      for (const peer of self.peers)
        out.send(peer, { kind: 'pre-vote', term: disk.term, lastLog: lastEntryId(disk.log) })
    },
  },
  'grant-pre-vote': {
    fields: { message: field.message('pre-vote') },
    perform: ({ disk }, { message: { from, body } }, out) =>
      out.send(from, { kind: 'pre-vote-granted', term: disk.term, nextTerm: body.term + 1 }),
  },
  'deny-pre-vote': {
    refuses: true,
    fields: { message: field.message('pre-vote') },
    perform: ({ disk }, { message: { from, body } }, out) =>
      out.send(from, { kind: 'pre-vote-denied', term: disk.term, nextTerm: body.term + 1 }),
  },
  'step-down': {
    refusal(self) {
      if (!usesCheckQuorum(self)) return { code: 'switched-off' }
      return self.memory.role === 'leader' ? null : { code: 'not-leader' }
    },
    perform: loseLeader,
  },
}

const rule = ruleBuilder<ReplicatedLogTypes>()

export const extensionRules = {
  'request-pre-votes': rule({
    on: ['timer election'],
    category: 'decision',
    when: self => self.memory.role !== 'leader' && usesPreVote(self),
    act: () => [{ kind: 'request-pre-votes' }],
  }),
  'answer-pre-vote': rule({
    on: ['message pre-vote'],
    category: 'routine',
    when: (_self, { message }) => !message.handled,
    act: (self, { message }) => [
      { kind: mayGrantPreVote(self, message.body) ? 'grant-pre-vote' : 'deny-pre-vote', message: message.n },
    ],
  }),
  campaign: rule({
    on: ['message pre-vote-granted'],
    category: 'routine',
    when: hasWonPreVote,
    act: () => [{ kind: 'start-election' }],
  }),
  'step-down': rule({
    on: ['timer check-quorum'],
    category: 'routine',
    when: hasLostQuorum,
    act: () => [{ kind: 'step-down' }],
  }),
}
