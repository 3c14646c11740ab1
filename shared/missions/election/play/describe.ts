// What the screens show of a node: only what that node knows.

import { formatSecondsWithUnit } from '../../../i18n/format.ts'
import type { InboxMessage, NodeId } from '../../../sim/model/types.ts'
import type { NodeBadge, PeerView, StudentView } from '../../../sim/model/view/screen.ts'
import type { ViewDefinition } from '../../kit/define-mission.ts'
import { majority } from '../../kit/protocol.ts'
import { ROLE_FILL } from '../../kit/raft.ts'
import { describeMissionFact } from '../../kit/view.ts'
import type { ElectionText } from '../en.ts'
import { electionTimeoutMs, holdsLease, leaseExpiresAtMs } from '../protocol.ts'
import type { ElectionTypes, Message, Self } from '../state.ts'

type ViewText = ElectionText['view']

/** Infers a peer's role and term from its latest message. */
function peerView(self: Self, peer: NodeId, t: ViewText): PeerView {
  const lastMessage = self.memory.lastMessage[peer]
  const suspectAfterMs = electionTimeoutMs(self)
  if (lastMessage === undefined) return { belief: 'silent', lastHeardAtMs: null, note: null }
  // Followers send each other nothing, so silence is suspicious only between a leader and its peers.
  const expectsMessages = lastMessage.kind === 'heartbeat' || self.memory.role === 'leader'
  const belief = self.clockMs - lastMessage.atMs <= suspectAfterMs ? 'alive' : expectsMessages ? 'suspected' : 'silent'
  const notes: { [K in Message['kind']]: string } = {
    heartbeat: t.leaderIn(lastMessage.term),
    'request-vote': t.candidateIn(lastMessage.term),
    vote: t.inTerm(lastMessage.term),
    'heartbeat-ack': t.followerIn(lastMessage.term),
  }
  return { belief, lastHeardAtMs: lastMessage.atMs, note: notes[lastMessage.kind] }
}

/** Returns the last row of the state panel, which depends on the role. */
function roleRow(self: Self, t: ViewText): StudentView['statePanel'][number] {
  const { disk, memory } = self
  switch (memory.role) {
    case 'leader': {
      const remainingMs = (leaseExpiresAtMs(self) ?? 0) - self.clockMs
      const value = holdsLease(self) ? t.timeLeft(formatSecondsWithUnit(remainingMs, 'whole')) : t.none
      return { label: t.statePanel.lease, value, where: 'memory' }
    }
    case 'candidate': {
      const value = t.voteCount(memory.votes.length, majority(self))
      return { label: t.statePanel.votes, value, note: memory.votes.join(' '), where: 'memory' }
    }
    case 'follower': {
      const value = formatSecondsWithUnit(electionTimeoutMs(self), 'whole')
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
        note: t.inTerm(disk.term),
        where: 'disk',
      },
      roleRow(self, t),
    ],
    peers: Object.fromEntries(self.peers.map(peer => [peer, peerView(self, peer, t)])),
  }
}

function describeMessage({ from, body }: InboxMessage<Message>, t: ViewText): string {
  switch (body.kind) {
    case 'request-vote':
      return t.voteRequested(from, body.term)
    case 'vote':
      return body.granted ? t.voteGranted(from, body.term) : t.voteDenied(from)
    case 'heartbeat':
      return t.heartbeat(from, body.term)
    case 'heartbeat-ack':
      return t.heartbeatAcked(from, body.seq)
  }
}

/** Summarises a node's true state for the instructor view. A crashed node's memory is empty. */
function badge(
  state: { disk: ElectionTypes['disk']; memory: Partial<ElectionTypes['memory']> },
  t: ViewText,
): NodeBadge {
  const role = state.memory.role ?? 'follower'
  const summary =
    role === 'leader'
      ? t.leaderIn(state.disk.term)
      : role === 'candidate'
        ? t.candidateIn(state.disk.term)
        : state.disk.votedFor === null
          ? t.follower
          : t.votedForBadge(state.disk.votedFor)
  return { fill: ROLE_FILL[role], isLeader: role === 'leader', label: `T${state.disk.term}`, summary }
}

export const createView = ({ view: t, facts, wrongMove }: ElectionText): ViewDefinition<ElectionTypes> => ({
  student: self => studentView(self, t),
  describeMessage: (_self, message) => describeMessage(message, t),
  describeRequest: (_self, { operation }) => t.request(operation.id),
  describeReply: reply => t.served(reply.id, reply.term),
  describeOperation: operation => t.request(operation.id),
  describeFact: fact => describeMissionFact(facts, fact),
  describeWrongMove: ({ node, action: { kind, mistake } }) =>
    mistake === undefined ? null : wrongMove(node, kind, mistake),
  badge: (state, self) => ({ ...badge(state, t), quorumSize: majority(self) }),
})
