// The debrief of one decision in `replicated-log`: what the node knew of the logs, what they really held, and what Raft
// prescribes.

import type { PlayText } from '#text/missions/replicated-log'
import { messageOrOther } from '../../../i18n/message.ts'
import type { InboxMessage, PendingRequest } from '../../../sim/model/types.ts'
import type { ReviewedDecision } from '../../../sim/model/view/play.ts'
import { cutOffFrom } from '../../../sim/model/view/shapes.ts'
import type { NodeStyle } from '../../../sim/model/view/shapes.ts'
import type { DecisionPictures } from '../../kit/mistakes.ts'
import { findNode, kindOf, messageOnCard, nodesInOrder, nodesWhere, subjectOfDecision } from '../../kit/play.ts'
import type { PictureContext } from '../../kit/play.ts'
import { isMessage, majority } from '../../kit/protocol.ts'
import { conflictingVote } from '../../kit/raft.ts'
import { describeLeaders, describeOldTerm, leadersIn, undisputedLeader } from '../../kit/raft-truth.ts'
import type { TruthText } from '../../kit/raft-truth.ts'
import { usesPreVote } from '../extensions.ts'
import {
  entryIdAt,
  findConflict,
  hasEntry,
  isSameEntry,
  isUpToDate,
  lastEntryId,
  lastNewIndex,
  lengthAfterTruncation,
} from '../log.ts'
import {
  appliedResult,
  correctResponse,
  hasWonElection,
  isLeader,
  majorityMatchIndex,
  mayCommit,
  replicaCount,
  voteCount,
} from '../protocol.ts'
import type { Mistake } from '../protocol.ts'
import type { AppendMessage, EntryId, Log, Operation, ReplicatedLogTypes, RequestVote, Self } from '../state.ts'
import { electionDueAtMs } from '../timeouts.ts'
import { knownLogs } from './board.ts'
import { commitCandidates, electionTimerSeconds } from './cards.ts'
import { entriesAfter } from './describe.ts'
import { cellsOf, columnsOf, drawGrid } from './grid.ts'
import type { LogGrid, Row } from './grid.ts'

type Decision = ReviewedDecision<ReplicatedLogTypes, Mistake>
type Cluster = Decision['truth']
type Text = PlayText['debrief'] & { raft: TruthText }

/** The parts of a debrief that depend on the kind of decision. */
interface Review {
  /** Replaces the general sentence for the action. */
  decision?: string | undefined
  saw: string
  /** Default: who led. */
  truth?: string | undefined
  isTruthMisleading?: boolean
  /** The index that the decision was about. */
  index?: number
  advice: keyof PlayText['debrief']['advice']
  /** The node's state after the right action, if that changes its picture. */
  after?: Self | undefined
}

/** Returns the nodes that have not crashed. A crashed node has only a disk. */
const liveNodes = ({ nodes }: Cluster): Self[] => nodes.flatMap(({ self, state }) => (state === 'crashed' ? [] : self))

/** Returns how many nodes really have the entry. */
const actualReplicaCount = (cluster: Cluster, entry: EntryId): number =>
  nodesWhere(cluster, ({ self }) => hasEntry(self.disk.log, entry)).length

/** Returns the last entry that some node marks as committed and that `log` lacks. Nodes can disagree about those. */
const findLackedCommit = (cluster: Cluster, log: Log): EntryId | undefined =>
  liveNodes(cluster)
    .map(({ disk, memory }) => {
      const committed = disk.log.slice(0, memory.commitIndex)
      return entryIdAt(committed, committed.findLastIndex((entry, offset) => !isSameEntry(entry, log[offset])) + 1)
    })
    .toSorted((a, b) => b.index - a.index)
    .find(({ index }) => index > 0)

/** Returns the entry at the highest commit index of any node. */
function lastCommittedEntry(cluster: Cluster): EntryId {
  const [node] = liveNodes(cluster).toSorted((a, b) => b.memory.commitIndex - a.memory.commitIndex)
  return node === undefined ? { index: 0, term: 0 } : entryIdAt(node.disk.log, node.memory.commitIndex)
}

/** Returns the node after it has accepted a message that passes the consistency check. */
function afterAccepting(self: Self, { body }: AppendMessage): Self {
  const { log } = self.disk
  const kept = findConflict(log, body) === null ? log : log.slice(0, lengthAfterTruncation(log, body))
  const added = body.commands
    .slice(kept.length - body.prevLog.index)
    .map(command => ({ writeNumber: 0, term: body.entriesTerm, command }))
  return { ...self, disk: { ...self.disk, log: [...kept, ...added] } }
}

const reviewOldTerm = ({ self, truth }: Decision, messageTerm: number, t: Text): Review => ({
  saw: t.saw.staleTerm({ messageTerm, term: self.disk.term }),
  truth: describeOldTerm(truth, messageTerm, t.raft),
  advice: 'stale-term',
})

function reviewAppend(decision: Decision, message: AppendMessage, t: Text): Review {
  const { self, truth, mistake } = decision
  const { from, body } = message
  const { log, term } = self.disk
  const kind = kindOf(decision.action)
  const conflictIndex = findConflict(log, body)
  const remaining = lengthAfterTruncation(log, body)
  const response = correctResponse(self, body)
  const describeDecision = (): string | undefined => {
    if (kind === 'nothing') return undefined
    if (kind === 'truncate-and-accept' && remaining < log.length)
      return t.truncated(entriesAfter(remaining, log.length - remaining))
    return t.answered({
      isAccepted: kind !== 'reject',
      ...entriesAfter(body.prevLog.index, body.commands.length),
      node: from,
    })
  }
  const common = { decision: describeDecision(), index: body.prevLog.index }
  if (body.term < term) return { ...common, ...reviewOldTerm(decision, body.term, t) }
  if (response === 'reject')
    return { ...common, saw: t.saw.noPrevious(body.prevLog), truth: t.truth.noPrevious(body.prevLog), advice: 'reject' }
  const conflict = conflictIndex === null ? null : { ...entryIdAt(log, conflictIndex), leaderTerm: body.entriesTerm }
  const describeTruth = (): string => {
    if (mistake?.code === 'notPersisted') return t.truth.notOnDisk
    if (conflict !== null) return t.truth.conflict({ ...conflict, node: from })
    return mistake === null ? describeLeaders(truth, self.id, t.raft) : t.truth.noConflict({ node: from })
  }
  return {
    ...common,
    index: conflictIndex ?? lastNewIndex(body),
    saw: conflict === null ? t.saw.noConflict : t.saw.conflict(conflict),
    truth: describeTruth(),
    advice: response,
    after: afterAccepting(self, message),
  }
}

function reviewVote(decision: Decision, message: InboxMessage<RequestVote>, t: Text): Review {
  const { self, truth } = decision
  const { from, body } = message
  const kind = kindOf(decision.action)
  const votedFor = conflictingVote(self, message)
  const common = {
    decision: kind === 'nothing' ? undefined : t.voted({ isGranted: kind === 'grant-vote', node: from }),
  }
  if (body.term < self.disk.term) return { ...common, ...reviewOldTerm(decision, body.term, t) }
  if (votedFor !== null) {
    const vote = { node: votedFor, term: body.term }
    return { ...common, saw: t.saw.votedFor(vote), truth: t.truth.votedFor(vote), advice: 'one-vote' }
  }
  const lacked = findLackedCommit(truth, findNode(truth, from)?.self.disk.log ?? [])
  const mayGrant = isUpToDate(body.lastLog, self.disk.log)
  const own = lastEntryId(self.disk.log)
  return {
    ...common,
    saw: t.saw.lastEntries({ node: from, ...body.lastLog, ownIndex: own.index, ownTerm: own.term }),
    truth:
      lacked === undefined
        ? t.truth[mayGrant ? 'hadCommitted' : 'olderLog']({ node: from })
        : t.truth.lackedCommitted({ node: from, ...lacked }),
    isTruthMisleading: mayGrant && lacked !== undefined,
    index: (lacked ?? lastCommittedEntry(truth)).index,
    advice: mayGrant ? 'grant-vote' : 'deny-vote',
  }
}

/** Returns the leader after a majority has acknowledged the entry at `index`, and it has committed that entry. */
function afterCommitting(self: Self, index: number): Self {
  const matchIndex = { ...self.memory.matchIndex }
  const furthest = self.peers.toSorted((a, b) => (matchIndex[b] ?? 0) - (matchIndex[a] ?? 0))
  for (const peer of furthest.slice(0, majority(self) - 1)) matchIndex[peer] = Math.max(index, matchIndex[peer] ?? 0)
  return { ...self, memory: { ...self.memory, matchIndex, commitIndex: index } }
}

function reviewCommit({ self, action, truth }: Decision, t: Text): Review {
  const { disk } = self
  const majorityIndex = majorityMatchIndex(self)
  const chosen = action !== 'nothing' && action.kind === 'commit' ? action.index : null
  const index = chosen ?? Math.max(majorityIndex, commitCandidates(self)[0] ?? 0)
  const entry = entryIdAt(disk.log, index)
  const replicas = actualReplicaCount(truth, entry)
  const counts = { ...entry, count: replicas, nodes: truth.nodes.length }
  const currentCount = nodesWhere(truth, node => node.self.disk.log.some(({ term }) => term === disk.term)).length
  const known = t.saw.replicas({ count: replicaCount(self, index), index })
  const reasonToWait = index > majorityIndex ? 'await-majority' : 'await-own-term'
  return {
    decision: chosen === null ? undefined : t.committed(entry),
    saw: entry.term === disk.term ? known : `${known} ${t.saw.olderTerm({ term: entry.term, leaderTerm: disk.term })}`,
    truth:
      entry.term === disk.term
        ? t.truth.replicas(counts)
        : t.truth.oldReplicas({ ...counts, leaderTerm: disk.term, currentCount }),
    isTruthMisleading: Math.min(replicas, currentCount) >= majority(self) !== mayCommit(self, index),
    index,
    advice: mayCommit(self, index) ? 'commit' : reasonToWait,
    after: afterCommitting(self, mayCommit(self, index) || entry.term === disk.term ? index : disk.log.length),
  }
}

function reviewRequest({ self }: Decision, request: PendingRequest<Operation>, t: Text): Review {
  const isApplied = appliedResult(self, request) !== null
  const saw = t.saw.request({ isApplied })
  return isApplied ? { saw, advice: 'reply' } : { saw, truth: t.truth.notApplied, advice: 'use-log' }
}

function reviewOther(decision: Decision, t: Text): Review {
  const { self, situation, truth } = decision
  const kind = kindOf(decision.action)
  const isElectionTimer = situation?.event.on === 'timer' && situation.event.name === 'election'
  if (kind === 'become-leader')
    return {
      saw: t.saw.votes({ needed: majority(self), votes: voteCount(self) }),
      truth: hasWonElection(self) ? undefined : t.raft.fewVotes({ count: voteCount(self), total: truth.nodes.length }),
      advice: hasWonElection(self) ? 'lead' : 'await-votes',
    }
  const stepOnTimeout = usesPreVote(self) ? 'request-pre-votes' : 'start-election'
  if (!isLeader(self) && (kind === stepOnTimeout || (kind === 'nothing' && isElectionTimer))) {
    const isDue = self.clockMs >= electionDueAtMs(self) || (kind === stepOnTimeout && decision.mistake === null)
    return {
      saw: t.saw.timer(electionTimerSeconds(self)),
      isTruthMisleading: isDue ? undisputedLeader(truth) !== undefined : leadersIn(truth).length === 0,
      advice: isDue ? stepOnTimeout : 'await-timeout',
    }
  }
  return {
    saw: t.saw.log({ length: self.disk.log.length, commitIndex: self.memory.commitIndex }),
    advice: kind === 'set-timing' ? 'timing' : 'routine',
  }
}

function reviewOf(decision: Decision, t: Text): Review {
  const { message, request } = subjectOfDecision(decision)
  const event = decision.situation?.event
  const kind = kindOf(decision.action)
  if (message !== undefined && isMessage(message, 'append-entries')) return reviewAppend(decision, message, t)
  if (message !== undefined && isMessage(message, 'request-vote')) return reviewVote(decision, message, t)
  if (request !== undefined && request.operation.kind !== 'check') return reviewRequest(decision, request, t)
  const withheldCommit = kind === 'nothing' && event?.on === 'timer' && event.name === 'commit'
  return kind === 'commit' || withheldCommit ? reviewCommit(decision, t) : reviewOther(decision, t)
}

/** Returns every node's real log, in the order of the `known` ones. */
function trueLogs({ self, truth, violation }: Decision, known: LogGrid, index: number, t: PlayText): LogGrid {
  const committed = lastCommittedEntry(truth)
  const nodes = nodesInOrder(
    truth,
    known.rows.map(({ id }) => id),
  )
  const rows = nodes.map(({ self: node, state }): Row => {
    const healthy: NodeStyle = node.id === self.id ? { state: 'own', label: t.board.you } : { state: 'known' }
    const { log } = node.disk
    const ownCommitIndex = state === 'crashed' ? 0 : node.memory.commitIndex
    return {
      id: node.id,
      style: state === 'ok' ? healthy : { state: 'faulty', label: t.pictures[state] },
      isLeader: state !== 'crashed' && isLeader(node),
      cellAt: cellsOf(log, hasEntry(log, committed) ? committed.index : ownCommitIndex),
    }
  })
  const frames = [{ index, from: 0, to: rows.length - 1 }]
  return {
    title: t.pictures.truth,
    rows,
    lastIndex: Math.max(...nodes.map(node => node.self.disk.log.length)),
    pinned: [index],
    commitIndex: committed.index,
    highlight:
      index === 0
        ? undefined
        : { index, label: t.pictures.entry({ index }), frames, color: violation === null ? 'ink' : 'fault' },
    cutOff: cutOffFrom(truth, self.id),
  }
}

export function explainDecision(
  decision: Decision,
  context: PictureContext,
  t: PlayText,
  raft: TruthText,
): DecisionPictures {
  const { self, truth } = decision
  const review = reviewOf(decision, { ...t.debrief, raft })
  const { message } = subjectOfDecision(decision)
  const board = knownLogs(self, messageOnCard(decision.situation), t)
  const actual = trueLogs(decision, board, review.index ?? 0, t)
  const advised = knownLogs(review.after ?? self, message, t)
  // The pictures are compared with the board, so they give up one of its columns only for an entry that they point out.
  const boardColumns = [...board.pinned, ...columnsOf(board, context.size).toReversed()]
  const draw = (grid: LogGrid) =>
    drawGrid({ ...grid, pinned: [...actual.pinned, ...grid.pinned, ...boardColumns] }, context, t)
  const advice = t.debrief.advice[review.advice]
  return {
    decision: review.decision ?? messageOrOther(t.debrief.actions, kindOf(decision.action)),
    saw: review.saw,
    truth: { board: draw(actual), caption: review.truth ?? describeLeaders(truth, self.id, raft) },
    isTruthMisleading: review.isTruthMisleading ?? false,
    advice: {
      board: draw({ ...advised, title: decision.mistake?.code === 'notPersisted' ? t.pictures.persist : advice.title }),
      caption: `**${advice.title}.** ${advice.text}`,
    },
  }
}
