// Finds the wrong moves that can lead to a violation, the log entry that an incident is about, and its replication.

import type { Fact, FactOf } from '../../sim/model/facts.ts'
import { NODE_IDS } from '../../sim/model/types.ts'
import type { FactNo, NodeId } from '../../sim/model/types.ts'
import type { IncidentContext } from '../../sim/model/incident.ts'
import { getOrInsert } from '../../util/collections.ts'
import { factsOfKind, factsOfMessage, indexFacts } from '../kit/fact-index.ts'
import {
  arrivalOfRequest,
  findTrigger,
  firstPerLink,
  hasArrived,
  historyEndOf,
  isAction,
  lastPerLink,
  sendingOf,
  sentIn,
} from '../kit/incident-messages.ts'
import { electionsUntil, sentInTerm, votingOf } from '../kit/raft-story.ts'
import { findConflict, findOperation, hasEntry, isSameEntry, isUpToDate, lastEntryId, lastNewIndex } from './log.ts'
import type { Mistake } from './protocol.ts'
import type { Entry, Log, ReplicatedLogFactTypes, Reply } from './state.ts'

export type LogFact = Fact<ReplicatedLogFactTypes>
export type LogIncident = IncidentContext<ReplicatedLogFactTypes>
type Move = FactOf<'acted', ReplicatedLogFactTypes>
type Violation = FactOf<'violated'>
type Sent = FactOf<'sent', ReplicatedLogFactTypes>

const isAboutElection = (invariant: string | undefined): boolean =>
  invariant === 'one-vote' || invariant === 'election-safety'

const valueOf = ({ operation, value }: Reply): number => (operation.kind === 'write' ? operation.value : (value ?? 0))

/** Returns the last read of a witness, the earlier reply whose value it missed, and the entry that wrote that value. */
export function findStaleRead(facts: readonly LogFact[], witness: readonly LogFact[]) {
  const replies = witness.filter(fact => fact.kind === 'replied').toSorted((a, b) => a.n - b.n)
  const read = replies.findLast(({ reply }) => reply.operation.kind === 'read')
  const missed = read && replies.findLast(({ n, reply }) => n < read.n && valueOf(reply) !== valueOf(read.reply))
  if (read === undefined || missed === undefined) return null
  const offset = logAt(facts, missed).findLastIndex(
    ({ command }) =>
      command?.kind === 'write' && command.key === read.reply.operation.key && command.value === valueOf(missed.reply),
  )
  return { read, missed, subject: offset < 0 ? null : subjectAt(facts, missed, offset + 1) }
}

const actionsOfKind = indexFacts(fact => (fact.kind === 'acted' ? fact.action.kind : null))
const writesAt = indexFacts(({ kind, node }) => (kind === 'stored' ? node : null))
const sentWithEntriesOfTerm = indexFacts<LogFact>(fact =>
  fact.kind === 'sent' && fact.body.kind === 'append-entries' && fact.body.commands.length > 0
    ? fact.body.entriesTerm
    : null,
)
const sentTo = indexFacts(fact => (fact.kind === 'sent' ? fact.to : null))

/** Returns the commits that cover an index, before the fact `end`. */
const commitsOf = (facts: readonly LogFact[], index: number, end?: Fact): Move[] =>
  actionsOfKind(facts, 'commit', end?.n).filter(
    (fact): fact is Move => isAction(fact, 'commit') && fact.action.index >= index,
  )

/** Returns the first commit that covers an entry, before the fact `end`. */
export const findCommit = (facts: readonly LogFact[], { index, entry }: Subject, end?: Fact): Move | undefined =>
  commitsOf(facts, index, end).find(commit => isSameEntry(logAt(facts, commit)[index - 1], entry))

/** Returns whether a move broke the protocol, as its fact records. */
const isMistaken = ({ action }: Move): boolean => 'mistake' in action

/** Returns `find` with a cache by violation, because `couldCause` asks about each one for every wrong move. */
function oncePerViolation<T>(find: (facts: readonly LogFact[], witness: readonly LogFact[], index: number) => T) {
  const found = new WeakMap<Violation, { value: T }>()
  return (facts: readonly LogFact[], violation: Violation): T =>
    getOrInsert(found, violation, () => ({
      value: find(
        facts,
        violation.because.flatMap(n => facts[n] ?? []),
        Number(violation.values['index']),
      ),
    })).value
}

/** Returns a violation's stale read, with the commit of the entry that it missed. */
const staleReadOf = oncePerViolation((facts, witness) => {
  const stale = findStaleRead(facts, witness)
  return stale && { ...stale, commit: stale.subject?.entry && findCommit(facts, stale.subject, stale.missed) }
})

/** Returns the moves of a violation's witness, the first wrong commit among them, and the commits behind them. */
const witnessedMovesOf = oncePerViolation((facts, witness, index) => {
  const moves = witness.filter(fact => fact.kind === 'acted')
  const early = moves.find(fact => isCommit(fact) && isMistaken(fact))
  return {
    moves,
    early: early && { commit: early, wasOnMajority: wasOnMajority(facts, early, index) },
    commits: [...new Set(moves.flatMap(fact => commitBehind(facts, fact, index) ?? []))],
  }
})

/**
 * A read misses a write if either bypassed the log, if a later leader lacks the write's entry, or if an earlier leader
 * committed without it. An entry that was committed too early can be lost without any further mistake.
 */
function couldCauseStaleRead(move: Move, violation: Violation, facts: readonly LogFact[], mistake: Mistake): boolean {
  const { action, request } = move
  const stale = staleReadOf(facts, violation)
  if (stale === null) return true
  const { read, missed, subject, commit } = stale
  if (action.kind === 'reply') return request === (mistake.code === 'earlyAck' ? missed : read).request
  if (mistake.code === 'appendedTwice') return mistake.values.operation.key === read.reply.operation.key
  if (subject?.entry === undefined) return true
  const { index, entry } = subject
  const lacksEntry = (fact: LogFact): boolean => !isSameEntry(logAt(facts, fact)[index - 1], entry)
  const isLost = lacksEntry(read) && lastEntryId(logAt(facts, read)).term > entry.term
  if (isLost && commit !== undefined && isMistaken(commit)) return move.n === commit.n
  if (action.kind !== 'commit') return couldAffectEntry(move, 'linearizable', index, mistake)
  const isDeposedReader = move.node === read.node && action.index >= (read.reply.index ?? Infinity)
  return !isLost && lacksEntry(move) && (action.index >= index || isDeposedReader)
}

/** Rules out moves that cannot affect the invariant, or the entry that the violation is about. */
export function couldCause(move: Move, violation: Violation, facts: readonly LogFact[], mistake: Mistake): boolean {
  const { invariant, values } = violation
  if (invariant === 'linearizable') return couldCauseStaleRead(move, violation, facts, mistake)
  const index = Number(values['index'])
  if (!couldAffectEntry(move, invariant, index, mistake)) return false
  if (isAboutElection(invariant)) return mistake.code !== 'secondVote' || mistake.values.term === values['term']
  // Only the leader of a later term can remove an entry from the logs.
  if (mistake.code === 'outdatedCandidate' && values['conflictingTerm'] === null) {
    const term = sendingOf<ReplicatedLogFactTypes>(facts, move)?.body.term ?? 0
    if (term <= Number(values['term'])) return false
  }
  const { moves, early, commits } = witnessedMovesOf(facts, violation)
  if (early !== undefined) {
    // Committing what only a minority has needs no other mistake to do harm. Losing what a majority has does need one.
    if (!early.wasOnMajority) return move === early.commit
    if (invariant === 'leader-completeness' && values['entryTerm'] === values['committedInTerm']) return !isCommit(move)
  }
  if (commits.length < 2) return true
  // Two leaders committed different entries. If one of them did so wrongly, that explains it.
  const wrong = commits.filter(commit => isMistaken(commit) && moves.some(({ node }) => node === commit.node))
  if (wrong.length > 0) return wrong.includes(move)
  // A follower that had truncated would have acknowledged the second entry just the same.
  return mistake.code !== 'keptConflict' || commits.every(({ n }) => move.n < n)
}

/** Returns a commit itself or, for an apply, the first commit of the command that it applied at `index`. */
function commitBehind(facts: readonly LogFact[], move: Move, index: number): Move | undefined {
  if (move.action.kind !== 'apply') return isCommit(move) ? move : undefined
  const applied = move.action.commands[index - move.action.lastApplied - 1]
  return commitsOf(facts, index, move).find(commit => {
    const command = logAt(facts, commit)[index - 1]?.command
    return command?.client === applied?.client && command?.seq === applied?.seq
  })
}

/** Returns the nodes that have an entry on disk at the end of `facts`, sorted. */
export function holdersOf(facts: readonly LogFact[], { index, entry }: Subject): NodeId[] {
  const logs = new Map(facts.filter(fact => fact.kind === 'stored').map(({ node, disk }) => [node, disk.log]))
  return [...logs].flatMap(([node, log]) => (isSameEntry(log[index - 1], entry) ? node : [])).toSorted()
}

/** Returns whether a majority had a leader's entry on disk when it committed that entry. */
function wasOnMajority(facts: readonly LogFact[], commit: Move, index: number): boolean {
  const nodes = NODE_IDS.filter(node => node === commit.node || sentTo(facts, node, commit.n).length > 0)
  const lastWrites = NODE_IDS.flatMap(node => writesAt(facts, node, commit.n).slice(-1))
  return 2 * holdersOf(lastWrites, subjectAt(facts, commit, index)).length > nodes.length
}

/** Returns the entry of the confirmed write that a client complains about, if it does. */
function missedWriteOf(facts: readonly LogFact[], { n, client, complaint }: FactOf<'complained'>): Subject | null {
  if (complaint.code !== 'writeMissing' && complaint.code !== 'writeLost') return null
  const write = factsOfKind(facts, 'replied', n).findLast(
    fact => fact.kind === 'replied' && fact.client === client && fact.reply.operation.kind === 'write',
  )
  return write?.kind === 'replied' && write.reply.index !== null ? subjectAt(facts, write, write.reply.index) : null
}

/** A confirmed write is missing because of its commit or, if that was correct, because of what made it unsafe. */
export function causedComplaint({ facts, decision, witness }: LogIncident, complaint: FactOf<'complained'>): boolean {
  const suspect = [decision, ...witness].find(isCommit)
  if (suspect === undefined || suspect.node !== complaint.complaint.values['first']) return false
  const subject = missedWriteOf(facts, complaint)
  const commit = subject && findCommit(facts, subject, complaint)
  return commit === suspect && isMistaken(commit) === (commit === decision)
}

/** A commit changes no log, and says nothing about later entries. */
function couldAffectEntry({ action }: Move, invariant: string, index: number, mistake: Mistake): boolean {
  if (mistake.code === 'outdatedCandidate') {
    const { candidateLast, last } = mistake.values
    const couldLackEntry = candidateLast.term < last.term || candidateLast.index < index
    return couldLackEntry && invariant !== 'log-matching' && !isAboutElection(invariant)
  }
  if (isAboutElection(invariant)) return action.kind === 'grant-vote' || action.kind === 'become-leader'
  if (action.kind === 'commit') return invariant !== 'log-matching' && action.index >= index
  if (mistake.code === 'keptConflict' || mistake.code === 'needlessTruncation') return mistake.values.index <= index
  return action.kind !== 'reply' && action.kind !== 'append'
}

/** Returns the log on a node's disk just after a fact at that node. */
export function logAt(facts: readonly LogFact[], { n, node }: LogFact): Log {
  for (let at = n; at >= 0; at--) {
    const fact = facts[at]
    if (fact?.kind === 'stored' && fact.node === node) return fact.disk.log
  }
  return []
}

/** The index that an incident is about, with the entry that `holder` has there and others may lack. */
export interface Subject {
  index: number
  holder: NodeId | null
  entry: Entry | undefined
}

/** Returns the entry at `index` on the disk of the node at which `fact` happened. */
export const subjectAt = (facts: readonly LogFact[], fact: LogFact, index: number): Subject => ({
  index,
  holder: fact.node,
  entry: logAt(facts, fact)[index - 1],
})

const isCommit = (fact: LogFact): boolean => isAction(fact, 'commit')

function subjectOfViolation({ facts, witness }: LogIncident, { values }: FactOf<'violated'>): Subject | null {
  const { index, firstPrevTerm, secondPrevTerm } = values
  const source = witness.find(isCommit) ?? witness[0]
  if (typeof index === 'number' && source !== undefined)
    return subjectAt(facts, source, firstPrevTerm === secondPrevTerm ? index : index - 1)
  return findStaleRead(facts, witness)?.subject ?? null
}

function subjectOfDecision(incident: LogIncident): Subject | null {
  const { facts, decision } = incident
  const log = logAt(facts, decision)
  const trigger = findTrigger(incident)
  if (isAction(decision, 'commit')) return subjectAt(facts, decision, decision.action.index)
  if (trigger?.body.kind === 'request-vote')
    return isUpToDate(trigger.body.lastLog, log) ? null : subjectAt(facts, decision, log.length)
  if (trigger?.body.kind === 'append-entries') {
    const { body } = trigger
    const index = hasEntry(log, body.prevLog) ? (findConflict(log, body) ?? lastNewIndex(body)) : body.prevLog.index
    return subjectAt(facts, trigger, index)
  }
  const arrival = arrivalOfRequest(facts, decision)
  const index = arrival === undefined ? null : findOperation(log, arrival.operation)
  return index === null ? null : subjectAt(facts, decision, index)
}

/** Returns the entry that an incident is about, or null if it is about none. */
export function subjectOf(incident: LogIncident): Subject | null {
  const { facts, violation, complaint } = incident
  if (isAboutElection(violation?.invariant)) return null
  return (
    (complaint && missedWriteOf(facts, complaint)) ??
    (violation && subjectOfViolation(incident, violation)) ??
    subjectOfDecision(incident)
  )
}

/** Returns the AppendEntries that contain an entry, before the fact numbered `end`. */
export const carriersOf = (facts: readonly LogFact[], subject: Subject, end?: FactNo): Sent[] =>
  sentIn(sentWithEntriesOfTerm(facts, subject.entry?.term, end)).filter(({ body }) => carries(body, subject))

/** Returns whether a message is an AppendEntries with the entry. */
export const carries = (body: Sent['body'], { index, entry }: Subject): boolean =>
  body.kind === 'append-entries' &&
  body.prevLog.index < index &&
  index <= lastNewIndex(body) &&
  body.entriesTerm === entry?.term

/** Returns the holder's first attempt that brought an entry to each follower, or else its last, and their answers. */
export function replicationOf(facts: readonly LogFact[], subject: Subject, end = Infinity): Sent[] {
  const attempts = carriersOf(facts, subject, end).filter(({ node }) => node === subject.holder)
  const arrived = attempts
    .flatMap(sent =>
      factsOfMessage(facts, sent.message, end).flatMap(({ kind, n }) => (kind === 'delivered' ? { sent, n } : [])),
    )
    .toSorted((a, b) => a.n - b.n)
  const received = firstPerLink([...new Set(arrived.map(({ sent }) => sent))])
  return lastPerLink([...attempts, ...received]).flatMap(carrier => {
    const answers = sentIn(sentInTerm(facts, carrier.body.term, end)).filter(
      ({ node, to }) => node === carrier.to && to === subject.holder,
    )
    const acks = answers.filter(({ body }) => body.kind === 'append-accepted' && body.matchIndex >= subject.index)
    const prevIndex = carrier.body.kind === 'append-entries' ? carrier.body.prevLog.index : null
    // A later ack can overtake the first, and is then the one that the leader counted.
    const answer =
      acks.find(ack => hasArrived(facts, ack, end)) ??
      acks[0] ??
      answers.find(({ n, body }) => body.kind === 'append-rejected' && body.prevLogIndex === prevIndex && n > carrier.n)
    return answer === undefined ? [carrier] : [carrier, answer]
  })
}

/** Returns the first write after which a node has an entry, or no longer has it, with the AppendEntries behind it. */
export function findLogChange(
  facts: readonly LogFact[],
  node: NodeId | null,
  { index, entry }: Subject,
  change: 'gains' | 'loses',
  end?: FactNo,
) {
  const writes = writesAt(facts, node, end).filter(fact => fact.kind === 'stored')
  const has = writes.map(({ disk }) => isSameEntry(disk.log[index - 1], entry))
  const gained = has.indexOf(true)
  const write = writes[change === 'gains' || gained < 0 ? gained : has.indexOf(false, gained)]
  if (write === undefined) return null
  const carriers = new Set(carriersOf(facts, { index, entry, holder: null }, end).map(({ message }) => message))
  const isBehind = ({ action, message }: Move): boolean =>
    change === 'gains' ? carriers.has(message ?? '') : action.kind === 'truncate-and-accept'
  const move = facts.slice(0, write.n).findLast(fact => fact.node === node && fact.kind === 'acted' && isBehind(fact))
  const sent = sendingOf<ReplicatedLogFactTypes>(facts, move)
  return sent === undefined ? null : { sent, write }
}

/** Returns the elections of other nodes that matter: those of a disputed term, or one that replaced the node. */
export function rivalElections(incident: LogIncident) {
  const { node, decision, violation } = incident
  const elections = electionsUntil(incident)
  const isOther = ({ leader }: { leader: NodeId }): boolean => leader !== node
  if (isAboutElection(violation?.invariant) || violation?.invariant === 'leader-completeness')
    return elections.filter(({ term }) => term === violation?.values['term']).filter(isOther)
  const { node: candidate, body } = findTrigger(incident) ?? {}
  if (body?.kind === 'request-vote')
    return elections.filter(({ leader, term }) => leader === candidate && term === body.term)
  const { read, subject } = findStaleRead(incident.facts, incident.witness) ?? {}
  const successors = elections.filter(
    ({ leader, term }) => leader === read?.node && term > (subject?.entry?.term ?? Infinity),
  )
  // Its votes would distract from the entry.
  if (successors.length > 0)
    return successors.slice(-1).map(election => ({ ...election, facts: election.facts.slice(-1) }))
  const isLeaderMove = isCommit(decision) || ('request' in decision && decision.request !== null)
  return isLeaderMove ? elections.slice(-1).filter(isOther) : []
}

/** Returns the messages that brought an entry to the nodes of an incident, or failed to, and its client's request. */
function journeyOf(incident: LogIncident, subject: Subject): LogFact[] {
  const { facts, node, witness } = incident
  const end = historyEndOf(incident)
  const trigger = findTrigger(incident)
  const carriers = carriersOf(facts, subject, end).filter(({ to }) => to === node || to === trigger?.node)
  const commit = witness.find(isCommit) ?? findCommit(facts, subject, facts[end])
  const replication = replicationOf(facts, subject, Math.min(end, commit?.n ?? end))
  if (trigger?.body.kind === 'append-entries' && incident.mistake === null && incident.violation === null) {
    const resent = carriersOf(facts, subject).find(({ n, to }) => n >= end && to === node)
    const repair = findLogChange(facts, node, subject, 'gains')?.sent ?? resent
    return [...firstPerLink(carriers), ...(repair === undefined ? [] : [repair])]
  }
  if (trigger !== undefined) return [...firstPerLink(carriers), ...(witness.some(isCommit) ? replication : [])]
  const command = subject.entry?.command
  const arrivals = factsOfKind(facts, 'requested', end).filter(
    fact =>
      fact.kind === 'requested' && fact.operation.client === command?.client && fact.operation.seq === command.seq,
  )
  return [...replication, ...arrivals]
}

/** Narrows an incident to the decision and its response, the replication of its entry, and rivals' votes. */
export function involvedFacts(incident: LogIncident, defaults: readonly LogFact[]): readonly LogFact[] {
  const { node, decision, violation, witness } = incident
  const subject = subjectOf(incident)
  if (subject === null && !isAboutElection(violation?.invariant)) return defaults
  const response = defaults.filter(fact => fact.kind === 'sent' && fact.node === node && fact.n > decision.n)
  return [
    decision,
    // A leader's first AppendEntries only proves that it led, which its lane shows.
    ...witness.filter(fact => fact.kind !== 'sent' || fact.body.kind !== 'append-entries').toReversed(),
    ...response.slice(0, findTrigger(incident) === undefined ? 0 : 1),
    ...(subject === null
      ? votingOf(incident.facts, node, Number(violation?.values['term']), historyEndOf(incident))
      : journeyOf(incident, subject)),
    ...rivalElections(incident).flatMap(({ facts }) => facts),
  ]
}
