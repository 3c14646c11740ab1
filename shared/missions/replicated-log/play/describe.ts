// What the screens show during a round: a student's node, its inbox cards, and its badge in the instructor view.

import type { Fact, FactOf } from '../../../sim/model/facts.ts'
import type { InboxMessage, NodeId } from '../../../sim/model/types.ts'
import type { NodeBadge, PeerView, StudentView } from '../../../sim/model/view/screen.ts'
import type { ViewDefinition } from '../../kit/define-mission.ts'
import { majority } from '../../kit/protocol.ts'
import { ROLE_FILL } from '../../kit/raft.ts'
import { describeMissionFact } from '../../kit/view.ts'
import type { ReplicatedLogText } from '../en.ts'
import { entryIdAt, isLeader, lastEntryId, lastNewIndex, termAt, timeoutMinMs } from '../protocol.ts'
import type { Disk, ReplicatedLogFactTypes, Memory, Message, ReplicatedLogTypes, Self } from '../state.ts'

type ViewText = ReplicatedLogText['view']

/** Enough for the longest log in Figure 7 of the paper. */
const BADGE_ENTRIES_MAX = 12

/** Infers a peer's role from its latest message. Followers do not message each other, so they never suspect another. */
function peerView(self: Self, peer: NodeId, t: ViewText): PeerView {
  const { lastMessage, leader } = self.memory
  const last = lastMessage[peer]
  const suspectAfterMs = timeoutMinMs(self)
  if (last === undefined) return { belief: 'silent', lastHeardAtMs: null, note: null }
  const isKnownLeader = leader === peer
  const lastRole = last.kind === 'append-entries' ? 'leader' : last.kind === 'request-vote' ? 'candidate' : 'follower'
  const isLastRoleOutdated = last.term < self.disk.term || leader !== null
  const role = isKnownLeader ? 'leader' : isLastRoleOutdated ? 'follower' : lastRole
  const expectsMessages = isKnownLeader || isLeader(self)
  return {
    belief: self.clockMs - last.atMs <= suspectAfterMs ? 'alive' : expectsMessages ? 'suspected' : 'silent',
    lastHeardAtMs: last.atMs,
    note: t.peerRole[role](last.term),
  }
}

function studentView(self: Self, t: ViewText): StudentView {
  const { disk, memory } = self
  return {
    statePanel: [
      { label: t.statePanel.term, value: String(disk.term), where: 'disk' },
      { label: t.statePanel.entries, value: String(disk.log.length), where: 'disk' },
      { label: t.statePanel.commitIndex, value: String(memory.commitIndex), where: 'memory' },
    ],
    peers: Object.fromEntries(self.peers.map(peer => [peer, peerView(self, peer, t)])),
    incorrectReplies: memory.recentReplies.flatMap(({ reply, isTruncated }) => (isTruncated ? t.reply(reply) : [])),
  }
}

function describeMessage({ from, body }: InboxMessage<Message>, t: ViewText): string {
  switch (body.kind) {
    case 'request-vote':
      return t.requestVote(from, body.term)
    case 'vote':
      return body.granted ? t.voteGranted(from) : t.voteDenied(from)
    case 'append-entries':
      return body.commands.length === 0
        ? t.heartbeat(from)
        : t.appendEntries(from, body.prevLog.index + 1, lastNewIndex(body), body.entriesTerm)
    case 'append-accepted':
      return t.appendAccepted(from, body.matchIndex)
    case 'append-rejected':
      return t.appendRejected(from, body.prevLogIndex, body.term)
  }
}

/** Summarises a node for the instructor view. The memory of a crashed node is empty. */
function badge({ disk, memory }: { disk: Disk; memory: Partial<Memory> }, t: ViewText): NodeBadge {
  const { role = 'follower', commitIndex = 0 } = memory
  const omitted = Math.max(0, disk.log.length - BADGE_ENTRIES_MAX)
  return {
    fill: ROLE_FILL[role],
    isLeader: role === 'leader',
    label: `T${disk.term}`,
    summary: t.badge(role, disk.log.length),
    recentItems: disk.log.slice(omitted).map(({ term }, offset) => {
      const index = omitted + offset + 1
      return [index, term, index <= commitIndex]
    }),
  }
}

/**
 * Describes a fact. A disk write or an apply covers many entries, so as evidence for a violation it is described by the
 * entry at that violation's index.
 */
function describeFact(
  fact: Fact<ReplicatedLogFactTypes>,
  violation: FactOf<'violated'> | undefined,
  t: ReplicatedLogText['facts'],
): string | null {
  const { index, term, entryTerm = term } = violation?.values ?? {}
  if (fact.kind === 'stored') {
    const {
      node,
      disk: { log },
    } = fact
    if (log.length === 0) return t.storedNothing(node)
    if (typeof index !== 'number') return t.storedLog(node, lastEntryId(log))
    const entry = log[index - 1]
    if (entry === undefined) return t.storedTooFew(node, log.length, index)
    return entry.term === entryTerm
      ? t.storedEntry(node, entryIdAt(log, index), entry.command, termAt(log, index - 1) ?? 0)
      : t.storedOtherTerm(node, entryIdAt(log, index), Number(entryTerm))
  }
  if (fact.kind === 'acted' && fact.action.kind === 'apply' && typeof index === 'number') {
    const command = fact.action.commands[index - fact.action.lastApplied - 1]
    if (command !== undefined) return t.appliedEntry(fact.node, index, command)
  }
  return describeMissionFact<ReplicatedLogFactTypes>(t, fact)
}

export const createView = ({ view: t, facts, wrongMove }: ReplicatedLogText): ViewDefinition<ReplicatedLogTypes> => ({
  student: self => studentView(self, t),
  describeMessage: (_self, message) => describeMessage(message, t),
  describeRequest: (_self, { operation }) => t.command(operation),
  describeReply: t.reply,
  describeOperation: t.command,
  describeFact: (fact: Fact<ReplicatedLogFactTypes>, violation) => describeFact(fact, violation, facts),
  describeWrongMove: ({ node, action: { mistake } }: FactOf<'acted', ReplicatedLogFactTypes>) =>
    mistake === undefined ? null : wrongMove(node, mistake),
  badge: (state, self) => ({ ...badge(state, t), quorumSize: majority(self) }),
})
