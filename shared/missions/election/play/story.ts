// The story of a round of `election`: each node's role and term, the votes that it had, and a leader's lease.

import type { StoryText } from '#text/missions/election'
import type { RaftText } from '#text/missions/kit'
import { formatByKind } from '../../../i18n/message.ts'
import type { Fact, FactOf } from '../../../sim/model/facts.ts'
import type { LaneState } from '../../../sim/model/view/sequence.ts'
import type { MissionStory, Safeguard, SequenceLabels, Statement } from '../../../sim/model/view/story.ts'
import type { IncidentContext } from '../../../sim/model/incident.ts'
import { findTrigger, isAction, replyTo } from '../../kit/incident-messages.ts'
import { messageOf } from '../../kit/protocol.ts'
import {
  describeElection,
  describeTermInFork,
  describeVoter,
  electionsUntil,
  listElections,
  roleState,
} from '../../kit/raft-story.ts'
import { safeguard } from '../../kit/play.ts'
import { ignoredRestart, isAboutVotes, rivalElections } from '../blame.ts'
import { holdsLease, isCandidate, isLeader, leaseExpiresAtMs, voteMistake } from '../protocol.ts'
import type { ElectionTypes, Self } from '../state.ts'

type Text = StoryText & { raft: RaftText['story'] }
type ElectionIncident = IncidentContext<ElectionTypes>

/** Returns for how long the acks of a majority have been too old for a lease. Null with a lease, or without them. */
function expiredForMs(self: Self): number | null {
  const expiresAtMs = leaseExpiresAtMs(self)
  return !isLeader(self) || expiresAtMs === null || holdsLease(self) ? null : self.clockMs - expiresAtMs
}

/** A leader's lane shows its lease, unless the story is about votes. */
function laneState(self: Self, showsVotes: boolean, t: Text): LaneState {
  if (showsVotes || !isLeader(self)) return roleState(self, showsVotes, t.raft)
  const { term } = self.disk
  if (holdsLease(self)) return { label: t.leases.valid({ term }), tone: 'strong' }
  return { label: t.leases.none({ term }), tone: 'rival' }
}

const createLabels = (incident: ElectionIncident, t: Text): SequenceLabels<ElectionTypes> => ({
  state: self => laneState(self, isAboutVotes(incident), t),
  message: body => formatByKind({ ...t.raft.messages, 'heartbeat-ack': t.ack }, body),
  request: t.request,
  reply: t.reply,
})

function describeRole(self: Self, { knowledge: t, raft }: Text): string {
  const { id: node, disk, memory, clockMs, peers } = self
  const { leader, votes, restartedAtMs } = memory
  const values = { node, term: disk.term }
  if (expiredForMs(self) !== null) return t.leaseExpired(values)
  if (isLeader(self)) return t.leader({ ...values, hasLease: holdsLease(self) })
  if (isCandidate(self))
    return raft.candidate({ ...values, voters: votes.toSorted(), count: votes.length, nodes: peers.length + 1 })
  if (leader !== null) return t.follower({ ...values, leader: leader.id, ms: clockMs - leader.atMs })
  return restartedAtMs === null ? t.noLeader(values) : t.restarted({ node, ms: clockMs - restartedAtMs })
}

function describeKnowledge(self: Self, incident: ElectionIncident, t: Text): string {
  const trigger = findTrigger(incident)
  if (trigger === undefined) return describeRole(self, t)
  const { node: from, body } = trigger
  if (isLeader(self) && body.term > self.disk.term)
    return t.knowledge.higherTerm({ node: self.id, term: self.disk.term, from, higherTerm: body.term })
  const dependsOnVote = body.kind === 'request-vote' && voteMistake(self, { from, body })?.code !== 'earlyVote'
  return dependsOnVote ? describeVoter(self, from, body.term, t.raft) : describeRole(self, t)
}

function describeContext(incident: ElectionIncident, t: Text): Statement<ElectionTypes>[] {
  const restart = ignoredRestart(incident)
  return [
    ...(restart?.kind === 'restarted' ? [{ text: t.restarted({ node: restart.node }), facts: [restart] }] : []),
    ...rivalElections(incident).map(election => describeElection(election, t.raft)),
  ]
}

/** Names the client that a node served without being the leader, and the term's real leader. */
function findHarm(incident: ElectionIncident) {
  const { node, violation, witness } = incident
  const reply = witness.filter(fact => fact.kind === 'replied').find(fact => fact.node === node)
  if (violation?.invariant !== 'leader-serves' || reply === undefined) return null
  const { term } = reply.reply
  const [winner, rival] = electionsUntil(incident).filter(other => other.term === term && other.leader !== node)
  const values = { node, term, client: reply.client + 1, leader: winner && !rival ? winner.leader : null }
  return { code: 'unelected', values, facts: [reply] }
}

/** Says who leads the term in a fork, who serves the harmed client, or that the old leader steps down. */
function describeAlternative(
  incident: ElectionIncident,
  fork: readonly Fact<ElectionTypes>[],
  firstChanged: number,
  t: Text,
): Statement<ElectionTypes> | null {
  const { facts, decision, violation, complaint, witness } = incident
  const changed = fork.slice(firstChanged)
  // One decision serves all waiting clients.
  const harmed = facts.find(fact => fact.n > decision.n && fact.kind === 'replied' && fact.client === complaint?.client)
  const served = replyTo(changed, harmed) ?? replyTo(changed, decision) ?? replyTo(changed, witness.at(-1))
  const term = describeTermInFork(incident, fork, t.raft)
  const wasElected = (reply: NonNullable<typeof served>): boolean =>
    listElections(fork).some(election => election.leader === reply.node && election.term === reply.reply.term)
  if (served !== undefined && wasElected(served)) {
    const values = { client: served.client + 1, leader: served.node, term: served.reply.term }
    return { text: t.wouldBeServed(values), facts: [served] }
  }
  if (violation?.invariant !== 'steps-down') return term
  const node = String(violation.values['node'])
  const move = changed.find(fact => isAction(fact, 'adopt-term') && fact.node === node)
  return move === undefined ? null : { text: t.wouldFollow({ node }), facts: [move] }
}

function safeguardOf(
  self: Self,
  fact: FactOf<'acted' | 'expired', ElectionTypes>,
  { safeguards: t }: Text,
): Safeguard | null {
  const node = self.id
  // Waiting is no action, so a heartbeat stands for the moment at which a leader lets a client wait.
  if (fact.kind === 'expired' || fact.action.kind === 'heartbeat' || fact.action.kind === 'step-down') {
    const ms = expiredForMs(self)
    // The longer ago the lease expired, the likelier it is that the diagram shows another leader.
    return ms === null || self.requests.length === 0 ? null : safeguard(t.lease, { node }, 3 + ms)
  }
  const { action } = fact
  if (action.kind === 'become-leader') return safeguard(t.majority, { node }, 0)
  if (action.kind === 'adopt-term') return isLeader(self) ? safeguard(t.stepDown, { node }, 2) : null
  const isSecondVote =
    action.kind === 'deny-vote' && voteMistake(self, messageOf(self, action.message))?.code === 'secondVote'
  return isSecondVote ? safeguard(t.oneVote, { node }, 1) : null
}

export const createStory = (t: Text): MissionStory<ElectionTypes> => ({
  labels: incident => createLabels(incident, t),
  describeKnowledge: (self, incident) => describeKnowledge(self, incident, t),
  describeContext: incident => describeContext(incident, t),
  findHarm,
  describeAlternative: (incident, fork, firstChanged) => describeAlternative(incident, fork, firstChanged, t),
  safeguardOf: (self, fact) => safeguardOf(self, fact, t),
})
