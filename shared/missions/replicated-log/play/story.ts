// The story of a round of `replicated-log`: what each node has at one index of its log, and how that entry got there.

import type { RaftText } from '#text/missions/kit'
import type { StoryText, ViewText } from '#text/missions/replicated-log'
import { formatByKind } from '../../../i18n/message.ts'
import type { FactOf } from '../../../sim/model/facts.ts'
import type { LaneState } from '../../../sim/model/view/sequence.ts'
import type { MissionStory, Safeguard, SequenceLabels, Statement } from '../../../sim/model/view/story.ts'
import { findTrigger, historyEndOf, isAction, sentIn } from '../../kit/incident-messages.ts'
import { messageOf } from '../../kit/protocol.ts'
import { describeElection, describeTermInFork, describeVoter, listElections, roleState } from '../../kit/raft-story.ts'
import { safeguard } from '../../kit/play.ts'
import {
  carriersOf,
  carries,
  findCommit,
  findLogChange,
  findStaleRead,
  holdersOf,
  logAt,
  replicationOf,
  rivalElections,
  subjectAt,
  subjectOf,
} from '../blame.ts'
import type { LogFact, LogIncident, Subject } from '../blame.ts'
import { findConflict, findOperation, hasEntry, isSameEntry, isUpToDate, lastEntryId, lastNewIndex } from '../log.ts'
import { isCandidate, isLeader, majorityMatchIndex } from '../protocol.ts'
import type { AppendEntries, Command, ReplicatedLogFactTypes, Self } from '../state.ts'
import { entriesAfter } from './describe.ts'

/** Returns the nodes that a leader knows to have the entry at `index`, including itself. */
const replicasOf = ({ id, memory }: Self, index: number): string[] => [
  id,
  ...Object.keys(memory.matchIndex).filter(peer => (memory.matchIndex[peer] ?? 0) >= index),
]

type Text = StoryText & Pick<ViewText, 'command'> & { raft: RaftText['story'] }
type LogStatement = Statement<ReplicatedLogFactTypes>

const labelCommand = (command: Command, t: Text): string =>
  command === null ? t.noOp : formatByKind(t.command, command)

/** What tells the entries at an index apart, as far as the story's sentences mention it. */
type Detail = 'command' | 'term' | 'holders' | null

function detailOf({ decision, violation }: LogIncident, { index }: Subject): Detail {
  const { invariant, values = {} } = violation ?? {}
  if (invariant === 'linearizable') return null
  if ('firstCommand' in values && values['index'] === index) return 'command'
  return isAction(decision, 'commit') ? 'holders' : 'term'
}

/**
 * Labels a lane with the node's entry at one index and, if it leads, with its term or its commits up to `lastIndex`.
 */
function entryState(self: Self, subject: Subject, detail: Detail, lastIndex: number, t: Text): LaneState {
  const { index, entry } = subject
  const { log, term } = self.disk
  const own = log[index - 1]
  const leads = isLeader(self)
  const withRole = (label: string): string => (leads ? t.states.leader({ term, entry: label }) : label)
  const isUnread = !leads && self.inbox.some(({ body, handled }) => !handled && carries(body, subject))
  if (own === undefined) return { label: withRole(t.states[isUnread ? 'unread' : 'lacks']({ index })), tone: 'idle' }
  const isOther = entry !== undefined && !isSameEntry(own, entry)
  // A story about a commit asks who has the entry, and not what the others have in its place.
  if (isOther && isUnread && detail === 'holders') return { label: t.states.unread({ index }), tone: 'rival' }
  const tone = isOther ? 'rival' : 'active'
  const name = t.states.has({ index, isOther: isOther && detail !== 'command' })
  if (detail === 'command') return { label: withRole(`${name}: ${labelCommand(own.command, t)}`), tone }
  if (leads && !isOther && self.memory.commitIndex >= index)
    return {
      label: t.states.committed({ index: Math.max(index, Math.min(self.memory.commitIndex, lastIndex)) }),
      tone: 'strong',
    }
  const showsTerm = detail !== null && !(leads && own.term === term)
  return { label: withRole(showsTerm ? t.states.withTerm({ entry: name, term: own.term }) : name), tone }
}

function createLabels(incident: LogIncident, t: Text): SequenceLabels<ReplicatedLogFactTypes> {
  const subject = subjectOf(incident)
  const showsIndex = incident.complaint?.invariant === 'state-machine-safety'
  const lastIndex = Number(incident.mistake?.values['index'] ?? 0)
  return {
    state: self =>
      subject === null
        ? roleState(self, true, t.raft)
        : entryState(self, subject, detailOf(incident, subject), lastIndex, t),
    message(body) {
      if (body.kind !== 'append-entries') return formatByKind({ ...t.raft.messages, ...t.answers }, body)
      const { prevLog, commands } = body
      const entries = entriesAfter(prevLog.index, commands.length)
      if (incident.mistake?.code === 'noPreviousEntry') return t.entriesAfter({ ...entries, ...prevLog })
      return commands.length === 0 ? t.heartbeat(prevLog) : t.entries(entries)
    },
    request: operation => formatByKind(t.command, operation),
    reply: ({ operation, value, index }) =>
      formatByKind(t.replies, { kind: showsIndex ? 'check' : operation.kind, value: value ?? 0, index }),
  }
}

/** Says what a follower did with an earlier message that brought it the entry, if there was one. */
function describeEarlierCarrier({ facts, node, decision }: LogIncident, subject: Subject, t: Text): string | null {
  const past = facts.slice(0, decision.n)
  const carriers = new Set(carriersOf(past, subject).map(({ message }) => message))
  const move = past.findLast(fact => fact.kind === 'acted' && fact.node === node && carriers.has(fact.message ?? ''))
  return move === undefined ? null : t.knowledge.handled({ isRejected: isAction(move, 'reject') })
}

/** Leads from the entries `first` to `last`, on which a follower decided, to the entry that the lanes show. */
function describeShownEntry(
  { disk: { log } }: Self,
  incident: LogIncident,
  body: AppendEntries,
  [first, last]: readonly [number, number],
  t: Text,
): string | null {
  const subject = subjectOf(incident)
  if (subject === null) return null
  const { index, entry } = subject
  if (index === body.prevLog.index && log.length < index) return describeEarlierCarrier(incident, subject, t)
  if (index >= first && index <= last) return null
  if (index > last && index <= lastNewIndex(body)) return t.knowledge.carried({ index })
  const isLacking = index < first && entry !== undefined && !isSameEntry(log[index - 1], entry)
  if (!isLacking) return t.knowledge.elsewhere({ index })
  return [t.knowledge.lacked({ index }), describeEarlierCarrier(incident, subject, t)].filter(Boolean).join(' ')
}

/** Compares an AppendEntries with the follower's term and log. */
function describeAppend(self: Self, incident: LogIncident, from: string, body: AppendEntries, text: Text): string {
  const { id: node, disk } = self
  const { log, term } = disk
  const { prevLog } = body
  const t = text.knowledge
  function withShownEntry(sentence: string, first: number, last = first): string {
    const sequel = describeShownEntry(self, incident, body, [first, last], text)
    return sequel === null ? sentence : `${sentence} ${sequel}`
  }
  if (body.term < term) return t.staleAppend({ node, from })
  if (!hasEntry(log, prevLog))
    return withShownEntry(t.gap({ node, from, ...prevLog, isMissing: log.length < prevLog.index }), prevLog.index)
  const index = findConflict(log, body)
  if (index === null) return t.noConflict({ node, from })
  let last = index
  while (last < Math.min(log.length, lastNewIndex(body)) && log[last]?.term !== body.entriesTerm) last++
  return withShownEntry(t[last === index ? 'conflict' : 'conflicts']({ node, from, index, last }), index, last)
}

function describeKnowledge(self: Self, incident: LogIncident, t: Text): string {
  const { id: node, disk, memory, peers } = self
  const { decision, mistake } = incident
  const { node: from = '', body } = findTrigger(incident) ?? {}
  const values = { node, term: disk.term, nodes: peers.length + 1 }
  const subject = subjectOf(incident)
  if (body?.kind === 'append-entries') return describeAppend(self, incident, from, body, t)
  if (body?.kind === 'request-vote') {
    const isAboutLogs = mistake === null ? !isUpToDate(body.lastLog, disk.log) : mistake.code === 'outdatedCandidate'
    if (!isAboutLogs) return describeVoter(self, from, body.term, t.raft)
    return t.knowledge.logs({ node, from, hasSameTerm: body.lastLog.term === lastEntryId(disk.log).term })
  }
  if (isCandidate(self)) {
    const voters = Object.keys(memory.votes).filter(voter => memory.votes[voter])
    return t.raft.candidate({ ...values, voters: voters.toSorted(), count: voters.length })
  }
  const ownIndex = subject?.holder === node && mistake?.code !== 'uncommittedRead' ? subject.index : null
  const index = isAction(decision, 'commit') ? decision.action.index : ownIndex
  if (index === null || !isLeader(self)) return t.knowledge.role({ node, isLeader: isLeader(self) })
  const followers = replicasOf(self, index)
    .filter(replica => replica !== node)
    .toSorted()
  // A commit covers the earlier entries too, and the story may be about one of those.
  const isEarlier = subject !== null && subject.index < index
  return t.knowledge.replicas({
    ...values,
    index,
    earlier: isEarlier ? subject.index : null,
    followers,
    count: followers.length + 1,
  })
}

/** Says what the decision led to at the entry's index: a misplaced command, an overwritten entry or a repaired log. */
function describeFate(incident: LogIncident, subject: Subject, t: Text): LogStatement[] {
  const { facts, node, decision, mistake, violation, witness } = incident
  const { index, entry, holder } = subject
  const write = witness.at(-1)
  if (mistake?.code === 'noPreviousEntry' && write?.kind === 'stored' && write.node === node) {
    const own = write.disk.log[index - 1]
    const wasMissing = logAt(facts, decision).length < index && index <= Number(mistake.values['index'])
    if (own !== undefined && wasMissing && !isSameEntry(own, entry))
      return [{ text: t.misplaced({ node, index }), facts: [decision, write] }]
  }
  const isRepair = mistake === null && violation === null && holder !== node
  const change = isRepair
    ? findLogChange(facts, node, subject, 'gains')
    : findLogChange(facts, holder, subject, 'loses', historyEndOf(incident))
  if (change === null) return []
  const values = { node: change.write.node, leader: change.sent.node, index }
  return [{ text: (isRepair ? t.caughtUp : t.overwritten)(values), facts: [change.sent, change.write] }]
}

function describeContext(incident: LogIncident, t: Text): LogStatement[] {
  const { facts, decision, violation } = incident
  const subject = subjectOf(incident)
  if (subject?.entry === undefined) return rivalElections(incident).map(election => describeElection(election, t.raft))
  const { index, entry, holder } = subject
  const elections = rivalElections(incident).map(election => {
    const log = logAt(facts, election.facts.at(-1) ?? decision)
    if (holder === null || election.term <= entry.term || isSameEntry(log[index - 1], entry))
      return describeElection(election, t.raft)
    return { text: t.electedWithout({ ...election, holder, index }), facts: election.facts }
  })
  const commit =
    violation && violation.invariant !== 'log-matching' && findCommit(facts, subject, facts[historyEndOf(incident)])
  const commits =
    commit && commit.n !== decision.n ? [{ text: t.committed({ node: commit.node, index }), facts: [commit] }] : []
  return [...describeFate(incident, subject, t), ...commits, ...elections]
}

/** Names the entry that the lanes show, or says that the violation concerns another. */
function findHarm(incident: LogIncident) {
  const { invariant, values = {} } = incident.violation ?? {}
  const { first, second, committedBy, conflictingTerm, index } = values
  const subject = subjectOf(incident)
  if (subject === null || subject.index === index) return null
  const isPredecessor = subject.index + 1 === index && values['firstPrevTerm'] !== values['secondPrevTerm']
  if (invariant === 'log-matching' && first && second && first !== second && isPredecessor)
    return { code: 'divergent', values: { first, second, index: subject.index }, facts: [] }
  if (invariant === 'state-machine-safety' && first && second && index)
    return { code: 'appliedElsewhere', values: { first, second, index }, facts: [] }
  if (invariant !== 'no-lost-commit' || conflictingTerm !== null || !committedBy || !subject.entry?.command) return null
  return {
    code: 'notDurable',
    values: { node: committedBy, index: subject.index, client: subject.entry.command.client },
    facts: [],
  }
}

/** Says on which majority an entry is committed in a fork, or that it is not. */
function describeCommitInFork(
  incident: LogIncident,
  fork: readonly LogFact[],
  subject: Subject,
  t: Text,
): LogStatement | null {
  const { index, entry } = subject
  const { missed } = findStaleRead(incident.facts, incident.witness) ?? {}
  const timeout = fork.find(fact => fact.kind === 'expired' && fact.request === missed?.request)
  if (timeout !== undefined && missed?.reply.operation.kind === 'write')
    return { text: t.wouldNotAcknowledge({ client: missed.client + 1, index }), facts: [timeout] }
  const commit = findCommit(fork, subject)
  const facts = holdersOf(fork, subject).flatMap(node => findLogChange(fork, node, subject, 'gains')?.sent ?? [])
  if (commit === undefined) return entry === undefined ? null : { text: t.wouldStayUncommitted({ index }), facts }
  const past = fork.slice(0, commit.n)
  return {
    text: t.wouldCommit({ index, holders: holdersOf(past, subject) }),
    facts: [...replicationOf(past, { ...subject, holder: commit.node }), commit],
  }
}

/** Says that a follower gets the right entry in the changed part of a fork, or rejects the wrong one. */
function describeFollowerInFork(
  changed: readonly LogFact[],
  node: string,
  { prevLog }: AppendEntries,
  subject: Subject,
  t: Text,
): LogStatement | null {
  const { index, entry, holder } = subject
  const own = changed.filter(fact => fact.node === node)
  const rejections = sentIn(own)
    .filter(({ body }) => body.kind === 'append-rejected' && body.prevLogIndex === prevLog.index)
    .slice(0, 1)
  const write = own.find(fact => fact.kind === 'stored' && isSameEntry(fact.disk.log[index - 1], entry))
  if (write === undefined || holder === null || holder === node)
    return rejections.length === 0 ? null : { text: t.wouldReject, facts: rejections }
  const resent = carriersOf(changed, subject).filter(({ n, to }) => to === node && n < write.n)
  const accepted = own.filter(
    fact => fact.n < write.n && fact.kind === 'acted' && resent.some(({ message }) => message === fact.message),
  )
  const facts = [...rejections.filter(({ n }) => n < write.n), ...resent.slice(0, 1), ...accepted.slice(-1), write]
  return { text: t.wouldMatch({ node, index, holder, isResent: resent.length > 0 }), facts }
}

function describeAlternative(
  incident: LogIncident,
  fork: readonly LogFact[],
  firstChanged: number,
  t: Text,
): LogStatement | null {
  const { facts, node, decision } = incident
  const subject = subjectOf(incident)
  if (subject === null || node === null) return describeTermInFork(incident, fork, t.raft)
  if (isAction(decision, 'commit')) {
    const index = Math.min(subject.index, decision.action.index)
    const own = subjectAt(facts, decision, index)
    const isDeposedReader = incident.violation?.invariant === 'linearizable' && !isSameEntry(own.entry, subject.entry)
    return isDeposedReader ? null : describeCommitInFork(incident, fork, own, t)
  }
  const changed = fork.slice(firstChanged)
  const { node: candidate = '', body } = findTrigger(incident) ?? {}
  if (body?.kind === 'append-entries') return describeFollowerInFork(changed, node, body, subject, t)
  if (body?.kind !== 'request-vote') return null
  if (listElections(fork).some(({ leader, term }) => leader === candidate && term === body.term)) return null
  const votes = sentIn(changed).filter(sent => sent.node === node && sent.to === candidate && sent.body.kind === 'vote')
  return { text: t.wouldLose({ candidate, term: body.term }), facts: votes.slice(0, 1) }
}

function safeguardOf(
  self: Self,
  fact: FactOf<'acted' | 'expired', ReplicatedLogFactTypes>,
  { safeguards: t }: Text,
): Safeguard | null {
  const { log, term } = self.disk
  const node = self.id
  if (fact.kind === 'expired') {
    const request = self.requests.find(({ n }) => n === fact.local)
    const index = (request && findOperation(log, request.operation)) ?? 0
    const isUncommitted = isLeader(self) && index > Math.max(majorityMatchIndex(self), self.memory.commitIndex)
    return isUncommitted ? safeguard(t.noMajority, { node, index }, 3) : null
  }
  const { action } = fact
  if (action.kind === 'commit') return safeguard(t.majority, { node, index: action.index }, 0)
  if (action.kind === 'deny-vote') {
    const { body } = messageOf(self, action.message)
    return body.term < term || isUpToDate(body.lastLog, log)
      ? null
      : safeguard(t.upToDate, { node, index: log.length }, 2)
  }
  if (action.kind !== 'reject') return null
  const { body } = messageOf(self, action.message)
  return body.term < term || hasEntry(log, body.prevLog)
    ? null
    : safeguard(t.consistency, { node, index: body.prevLog.index }, 1)
}

export const createStory = (t: Text): MissionStory<ReplicatedLogFactTypes> => ({
  labels: incident => createLabels(incident, t),
  describeKnowledge: (self, incident) => describeKnowledge(self, incident, t),
  describeContext: incident => describeContext(incident, t),
  findHarm,
  describeAlternative: (incident, fork, firstChanged) => describeAlternative(incident, fork, firstChanged, t),
  safeguardOf: (self, fact) => safeguardOf(self, fact, t),
})
