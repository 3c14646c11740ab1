// Puts a node's state, its messages and the facts into words. A node shows only what it knows.

import type { BadgesText, ElectionText, FactsText, ViewText } from '#text/missions/election'
import type { KitText } from '#text/missions/kit'
import type { Coded } from '../../../i18n/message.ts'
import type { Fact } from '../../../sim/model/facts.ts'
import type { InboxMessage, NodeId } from '../../../sim/model/types.ts'
import type { NodeBadge, PeerView, StudentView } from '../../../sim/model/view/screen.ts'
import type { ViewDefinition } from '../../kit/define-mission.ts'
import { majority } from '../../kit/protocol.ts'
import { ROLE_FILL } from '../../kit/raft.ts'
import { describeFactByKind, describeTimer, peerViews } from '../../kit/view.ts'
import { electionTimeoutMs, holdsLease, leaseExpiresAtMs } from '../protocol.ts'
import type { ElectionTypes, Message, Self } from '../state.ts'

/** Infers a peer's role and term from its latest message. */
function peerView(self: Self, peer: NodeId, t: ViewText): PeerView {
  const lastMessage = self.memory.lastMessage[peer]
  const suspectAfterMs = electionTimeoutMs(self)
  if (lastMessage === undefined) return { belief: 'silent', lastHeardAtMs: null, note: null }
  // Followers send each other nothing, so silence is suspicious only between a leader and its peers.
  const expectsMessages = lastMessage.kind === 'heartbeat' || self.memory.role === 'leader'
  const belief = self.clockMs - lastMessage.atMs <= suspectAfterMs ? 'alive' : expectsMessages ? 'suspected' : 'silent'
  const notes: { [K in Message['kind']]: string } = {
    heartbeat: t.leaderIn(lastMessage),
    'request-vote': t.candidateIn(lastMessage),
    vote: t.inTerm(lastMessage),
    'heartbeat-ack': t.followerIn(lastMessage),
  }
  return { belief, lastHeardAtMs: lastMessage.atMs, note: notes[lastMessage.kind] }
}

/** Returns the last row of the state panel, which depends on the role. */
function roleRow(self: Self, t: ViewText): StudentView['statePanel'][number] {
  const { disk, memory } = self
  switch (memory.role) {
    case 'leader': {
      const remainingMs = (leaseExpiresAtMs(self) ?? 0) - self.clockMs
      const value = holdsLease(self) ? t.timeLeft({ ms: remainingMs }) : t.none
      return { label: t.statePanel.lease, value, where: 'memory' }
    }
    case 'candidate': {
      const votes = memory.votes.length
      const value = votes > majority(self) ? String(votes) : t.voteCount({ votes, majority: majority(self) })
      return { label: t.statePanel.votes, value, note: memory.votes.join(' '), where: 'memory' }
    }
    case 'follower': {
      const value = t.timeout({ ms: electionTimeoutMs(self) })
      return { label: t.statePanel.timeout, value, where: disk.manualTimeoutMs === null ? 'memory' : 'disk' }
    }
  }
}

function studentView(self: Self, t: ViewText): StudentView {
  const { disk, memory } = self
  return {
    statePanel: [
      { label: t.statePanel.role, value: t.role[memory.role], where: null },
      { label: t.statePanel.term, value: String(disk.term), where: 'disk' },
      {
        label: t.statePanel.votedFor,
        value: disk.votedFor ?? t.nobody,
        note: t.inTerm(disk),
        where: 'disk',
      },
      roleRow(self, t),
    ],
    peers: peerViews(self, peer => peerView(self, peer, t)),
  }
}

function describeMessage({ from, body }: InboxMessage<Message>, t: ViewText): string {
  switch (body.kind) {
    case 'request-vote':
      return t.voteRequested({ node: from, term: body.term })
    case 'vote':
      return body.granted ? t.voteGranted({ node: from, term: body.term }) : t.voteDenied({ node: from })
    case 'heartbeat':
      return t.heartbeat({ node: from, term: body.term })
    case 'heartbeat-ack':
      return t.heartbeatAcked({ node: from, seq: body.seq })
  }
}

/** Summarises a node's true state for the instructor view. A crashed node's memory is empty. */
function badge(
  { disk: { term, votedFor }, memory }: { disk: Self['disk']; memory: Partial<Self['memory']> },
  self: Self,
): NodeBadge<Coded<BadgesText>> {
  const { role = 'follower' } = memory
  const following: Coded<BadgesText> = votedFor === null ? { code: 'follower' } : { code: 'voted', node: votedFor }
  return {
    fill: ROLE_FILL[role],
    isLeader: role === 'leader',
    label: `T${term}`,
    summary: role === 'follower' ? following : { code: role, term },
    quorumSize: majority(self),
  }
}

function describeFact(fact: Fact<ElectionTypes>, t: FactsText): string | null {
  if (fact.kind === 'chosen') return t.clusterTimeoutSet({ node: fact.by, ms: fact.values['clusterTimeoutMs'] ?? 0 })
  if (fact.kind !== 'timer') return describeFactByKind(t, fact)
  return describeTimer(t.timerFired, fact)
}

export const createView = (
  { view: t, facts, invariants }: ElectionText,
  kit: KitText,
): ViewDefinition<ElectionTypes> => ({
  student: self => studentView(self, t),
  describeMessage: (_self, message) => describeMessage(message, t),
  describeRequest: (_self, { operation }) => t.request(operation),
  describeReply: t.served,
  describeOperation: t.request,
  describeFact: fact => describeFact(fact, facts),
  badge,
  invariants: { ...kit.raft.invariants, ...invariants },
})
