// The class's debrief of a violation in `replicated-log`: three indexes of the log on each node's disk. The entry that
// the story is about is solid.

import type { RaftText } from '#text/missions/kit'
import type { PlayText } from '#text/missions/replicated-log'
import { linesOf } from '../../../i18n/message.ts'
import type { Fact, FactOf } from '../../../sim/model/facts.ts'
import type { InboxMessage } from '../../../sim/model/types.ts'
import type { CauseCell, CauseScene, TracedCause } from '../../../sim/model/view/cause.ts'
import { findFault, otherNodeOf, selfAt } from '../../kit/cause-facts.ts'
import type { CausePictures } from '../../kit/mistakes.ts'
import { messageOfAction } from '../../kit/play.ts'
import { messageOf } from '../../kit/protocol.ts'
import { explainSecondVote } from '../../kit/raft-cause.ts'
import { asCommand } from '../invariants.ts'
import { isSameEntry, isUpToDate, lastNewIndex, termAt } from '../log.ts'
import { hasWonElection, isLeader, majorityMatchIndex } from '../protocol.ts'
import type { Mistake } from '../protocol.ts'
import type { Action, Command, Entry, ReplicatedLogFactTypes, RequestVote, Self } from '../state.ts'

type CauseText = PlayText['cause'] & { raft: RaftText }
type Cause = TracedCause<ReplicatedLogFactTypes, Mistake>
type Scene = CauseScene<ReplicatedLogFactTypes>
type Pictures = CausePictures<ReplicatedLogFactTypes>
type LogFact = Fact<ReplicatedLogFactTypes>
type Reply = FactOf<'replied', ReplicatedLogFactTypes>
type Violation = FactOf<'violated'>

const COLUMN_COUNT = 3
const OUTAGES = ['partition', 'crash', 'power-cut']

/** What differs between the mistakes. */
interface Story {
  /** The entry that the story is about, and its index. */
  index: number
  entry: Entry | undefined
  /** Another index that the class needs to see. */
  otherIndex?: number
  decision: Omit<Scene, 'fact'>
  /** The nodes whose entry at `index` shows the mistake. */
  marked: readonly string[]
  /** Replaces the mistake's evidence, where that depends on the entry in the picture. */
  evidence?: string | undefined
  context: Pictures['fault'] | undefined
  effect: Effect | undefined
}

interface Effect {
  symptom: keyof CauseText['symptoms']
  scene: Scene
}

const isReply = (fact: LogFact | undefined): fact is Reply => fact?.kind === 'replied'

function formatCommand(command: Command, t: CauseText): string {
  if (command === null) return t.noOp
  return command.kind === 'write' ? `${command.key} = ${command.value}` : t.readOf({ key: command.key })
}

// Scenes

function replyScene(fact: Reply, isWrong: boolean, t: CauseText): Scene {
  const { node, reply } = fact
  const { client, key, kind } = reply.operation
  const result = `${key} = ${reply.value ?? 0}`
  const outcome = { node, sources: [node], heading: t.raft.client({ number: client }), isWrong }
  if (kind === 'write') {
    return { fact, title: t.answersWrite({ node }), outcome: { ...outcome, value: t.stored } }
  }
  return { fact, title: t.answersRead({ node }), outcome: { ...outcome, value: result } }
}

/** Returns the nodes that a leader knows to have the entry at `index`, including itself. */
export const replicasOf = ({ id, memory }: Self, index: number): string[] => [
  id,
  ...Object.keys(memory.matchIndex).filter(peer => (memory.matchIndex[peer] ?? 0) >= index),
]

function commitScene(fact: LogFact, self: Self, index: number, t: CauseText): Scene {
  const sources = replicasOf(self, index)
  return {
    fact,
    title: t.commits({ node: self.id }),
    outcome: { node: self.id, sources, heading: t.committedHeading, value: t.index({ index }) },
  }
}

/** Returns the scene in which the node that a violation names was elected without a committed entry. */
function electedScene(cause: Cause, { n, values }: Violation, t: CauseText): Scene | undefined {
  const fact = cause.facts
    .slice(0, n)
    .findLast(other => other.kind === 'acted' && other.action.kind === 'become-leader' && other.node === values['node'])
  const self = fact && selfAt(cause, fact, fact.node)
  if (fact === undefined || self === undefined) return undefined
  const { id, disk, memory } = self
  const voters = Object.keys(memory.votes).filter(voter => memory.votes[voter])
  return {
    fact,
    title: t.raft.becomesLeader({ node: id }),
    outcome: { node: id, sources: voters, heading: t.raft.leaderOf, value: t.raft.term({ term: disk.term }) },
    ...(hasWonElection(self) && {
      evidence: { nodes: voters, text: t.raft.hadMajority({ node: id }), isCorrect: true },
    }),
  }
}

function effectOf(cause: Cause, violation: Violation, t: CauseText): Effect | undefined {
  const { invariant, values, because } = violation
  const index = Number(values['index'])
  const second = String(values['second'])
  switch (invariant) {
    case 'linearizable': {
      const last = cause.facts[Math.max(...because)]
      const isRead = isReply(last) && last.reply.operation.kind === 'read'
      return isRead ? { symptom: 'staleRead', scene: replyScene(last, true, t) } : undefined
    }
    case 'leader-completeness': {
      const scene = electedScene(cause, violation, t)
      return scene && { symptom: 'incompleteLeader', scene }
    }
    case 'state-machine-safety': {
      const value = formatCommand(asCommand(values['secondCommand']), t)
      const outcome = { node: second, sources: [second], heading: t.index({ index }), value, isWrong: true }
      return {
        symptom: 'differentCommands',
        scene: { fact: violation, title: t.applies({ node: second }), outcome },
      }
    }
    case 'log-matching':
      return {
        symptom: 'differentLogs',
        scene: {
          fact: violation,
          title: t.persists({ node: second }),
        },
      }
    case 'no-lost-commit': {
      return { symptom: 'unsafeCommit', scene: { fact: violation, title: t.countsAsCommitted({ index }) } }
    }
    default:
      return undefined
  }
}

// Stories

/**
 * Returns the most telling consequence of a commit, and the index that it concerns. A wrong commit is a violation at
 * once, but the class learns more from a client or a leader that misses the entry later.
 */
function consequenceOfCommit(cause: Cause, { disk }: Self, first: number, last: number) {
  const { facts, decision, node, violation } = cause
  const later = facts.slice(decision.n)
  const violations = later.filter(fact => fact.kind === 'violated')
  const isAffected = (index: unknown): index is number => typeof index === 'number' && index >= first && index <= last
  const acks = later
    .filter(isReply)
    .filter(ack => ack.node === node && ack.reply.operation.kind === 'write' && isAffected(ack.reply.index))
  for (const ack of acks) {
    const stale = violations.find(({ invariant, because }) => invariant === 'linearizable' && because.includes(ack.n))
    const read = stale && facts[Math.max(...stale.because)]
    const index = ack.reply.index ?? last
    const readerLog = read && selfAt(cause, read, read.node)?.disk.log
    if (stale && readerLog && termAt(readerLog, index) !== termAt(disk.log, index))
      return { violation: stale, index, ack }
  }
  const missed = violations.filter(({ invariant }) => invariant === 'leader-completeness')
  const found = [...missed.filter(({ values }) => values['committedBy'] === node), violation].find(({ values }) =>
    isAffected(values['index']),
  )
  if (found === undefined) return undefined
  const index = Number(found.values['index'])
  return { violation: found, index, ack: acks.find(({ reply }) => reply.index === index) }
}

function commitStory(cause: Cause, self: Self, last: number, t: CauseText): Story | undefined {
  const { node, decision, facts } = cause
  const isOnMajority = cause.mistake.code !== 'tooFewReplicas'
  const first = Math.max(self.memory.commitIndex, isOnMajority ? 0 : majorityMatchIndex(self)) + 1
  const consequence = consequenceOfCommit(cause, self, first, last)
  if (consequence === undefined) return undefined
  const { violation, index, ack } = consequence
  const entry = self.disk.log[index - 1]
  const scene = commitScene(decision, self, index, t)
  const marked = replicasOf(self, index)
  const isImmediate = violation.atMs === decision.atMs
  const appended = facts.find(
    fact => fact.kind === 'stored' && fact.node === node && termAt(fact.disk.log, index) === entry?.term,
  )
  const outcome = ack && replyScene(ack, false, t).outcome
  return {
    index,
    entry,
    // The mistake's sentence names the last entry of the commit.
    otherIndex: last,
    decision:
      outcome === undefined || isImmediate || isOnMajority
        ? { ...scene, ...(isOnMajority && { title: t.commitsInTerm({ node, term: self.disk.term }) }) }
        : { title: t.answersWrite({ node }), outcome: { ...outcome, sources: marked } },
    marked,
    evidence: isOnMajority ? undefined : t.minority({ count: marked.length }),
    context:
      findFault(facts, OUTAGES, decision, violation) ?? (appended && { fact: appended, title: t.persists({ node }) }),
    effect:
      ack !== undefined && isImmediate
        ? { symptom: 'unsafeCommit', scene: replyScene(ack, false, t) }
        : effectOf(cause, violation, t),
  }
}

function voteStory(
  cause: Cause,
  self: Self,
  { from, body }: InboxMessage<RequestVote>,
  t: CauseText,
): Story | undefined {
  const { node, decision, facts } = cause
  const violation = facts
    .slice(decision.n)
    .filter(fact => fact.kind === 'violated')
    .filter(({ invariant }) => invariant === 'leader-completeness')
    .find(({ values }) => values['node'] === from && values['term'] === self.disk.term)
  if (violation === undefined) return undefined
  const index = Math.min(Number(violation.values['index']), self.disk.log.length)
  // The pictures end near `index`, so that entry alone must show that the candidate is behind.
  if (isUpToDate(body.lastLog, self.disk.log.slice(0, index))) return undefined
  const commit = violation.because.map(n => facts[n]).find(fact => fact?.kind === 'acted')
  const leader = commit && selfAt(cause, commit, commit.node)
  return {
    index,
    entry: self.disk.log[index - 1],
    otherIndex: Number(violation.values['index']),
    decision: {
      title: t.raft.answersCandidate({ node }),
      outcome: {
        node,
        sources: [node],
        heading: t.raft.term({ term: self.disk.term }),
        value: t.raft.forNode({ node: from }),
      },
      notes: { [from]: linesOf(t.logEndsAt(body.lastLog)) },
    },
    marked: [node, from],
    context: commit && leader && commitScene(commit, leader, Number(violation.values['index']), t),
    effect: effectOf(cause, violation, t),
  }
}

/** Returns what a follower did with an AppendEntries that it acknowledged. */
function describeAccept({ code }: Mistake, t: CauseText): string {
  switch (code) {
    case 'keptConflict':
      return t.keepsOwn
    case 'needlessTruncation':
      return t.truncates
    case 'notPersisted':
      return t.inMemory
    default:
      return t.accepted
  }
}

function acceptStory(cause: Cause, self: Self, t: CauseText): Story | undefined {
  const { node, decision, mistake, violation, facts } = cause
  const sent = facts.find(fact => fact.kind === 'sent' && 'message' in decision && fact.message === decision.message)
  if (sent?.kind !== 'sent' || sent.body.kind !== 'append-entries') return undefined
  const { prevLog, commands } = sent.body
  const index = 'index' in mistake.values ? mistake.values.index : lastNewIndex(sent.body)
  const notes = { [sent.node]: linesOf(t.sendsEntries({ ...prevLog, count: commands.length })) }
  const log = mistake.code === 'needlessTruncation' ? self.disk.log : selfAt(cause, sent, sent.node)?.disk.log
  const otherIndex = violation.values['index']
  return {
    index,
    entry: log?.[index - 1],
    ...(typeof otherIndex === 'number' && { otherIndex }),
    decision: {
      title: t.answersLeader({ node }),
      outcome: { node, sources: [node], heading: t.acknowledges, value: describeAccept(mistake, t) },
      notes,
    },
    marked: [node],
    context: {
      fact: sent,
      title: t.sendsAppend({ from: sent.node, to: node }),
      notes,
    },
    effect: effectOf(cause, violation, t),
  }
}

/** Tells of a read that a node answered from its own state machine, and of the write that the read missed. */
function readStory(cause: Cause, t: CauseText): Story | undefined {
  const { node, decision, witness, facts } = cause
  const replies = witness.filter(isReply)
  const own = replies.at(-1)
  const missed = replies.findLast(({ n, reply }) => n !== own?.n && reply.operation.kind === 'write')
  const index = missed?.reply.index ?? null
  const isOwnRead = 'request' in decision && own?.request === decision.request && own.reply.operation.kind === 'read'
  if (!isOwnRead || missed === undefined || index === null) return undefined
  return {
    index,
    entry: selfAt(cause, missed, missed.node)?.disk.log[index - 1],
    decision: replyScene(own, true, t),
    marked: [node],
    context: findFault(facts, OUTAGES, missed, decision),
    effect: { symptom: 'staleRead', scene: replyScene(missed, false, t) },
  }
}

function storyOf(cause: Cause, self: Self, action: Action, t: CauseText): Story | undefined {
  switch (action.kind) {
    case 'commit':
      return commitStory(cause, self, action.index, t)
    case 'grant-vote':
      return voteStory(cause, self, messageOf(self, action.message), t)
    case 'reply':
      return readStory(cause, t)
    case 'accept':
    case 'truncate-and-accept':
      return acceptStory(cause, self, t)
    default:
      return undefined
  }
}

/** Returns the indexes to show, in order: those of the story, and then their neighbours. */
function indexesOf({ index, otherIndex = index }: Story): number[] {
  const wanted = [index, otherIndex, Math.min(index, otherIndex) - 1, index + 1, index + 2].filter(n => n > 0)
  return [...new Set(wanted)].slice(0, COLUMN_COUNT).toSorted((a, b) => a - b)
}

function cellOf(entry: Entry | undefined, index: number, story: Story, t: CauseText): CauseCell {
  if (entry === undefined) return { label: '' }
  const cell = { label: formatCommand(entry.command, t), note: t.entryTerm({ term: entry.term }) }
  if (index === story.index && isSameEntry(entry, story.entry)) return { ...cell, fill: 'solid' }
  return { ...cell, fill: index < Math.min(story.index, story.otherIndex ?? Infinity) ? 'muted' : 'outlined' }
}

export function explainCause(cause: Cause, t: CauseText): Pictures | null {
  const { node, decision, mistake } = cause
  const self = selfAt(cause, decision, node)
  if (decision.kind !== 'acted' || self === undefined) return null
  if (mistake.code === 'secondVote') return explainSecondVote(cause, mistake.values, t.raft)
  // The logs do not show that a message's term was over.
  if (mistake.code === 'staleVote' || mistake.code === 'staleAppend') return null
  const { action } = decision
  const story = storyOf(cause, self, action, t)
  if (story?.effect === undefined) return null
  const sender = messageOfAction(self, action)?.from
  const indexes = indexesOf(story)
  const column = indexes.indexOf(story.index)
  return {
    ...t.symptoms[story.effect.symptom],
    otherNode: otherNodeOf(self, story.effect.scene.outcome?.node, sender),
    columns: indexes.map(index => t.index({ index })),
    rowsOf: ({ nodes }) =>
      nodes.map(({ self: member, syncedDisk = member.disk }) => ({
        node: member.id,
        isLeader: isLeader(member),
        cells: indexes.map(index => cellOf(syncedDisk.log[index - 1], index, story, t)),
      })),
    blockedNote: linesOf(t.blocked(story)),
    decision: {
      ...story.decision,
      fact: decision,
      evidence: { nodes: story.marked, column, text: story.evidence },
    },
    ...(story.context && { fault: story.context }),
    effect: story.effect.scene,
  }
}
