// The debrief of one decision in `replicated-log`: what the node knew of the logs, what they really held, and what Raft
// prescribes.

import type { PlayText } from '#text/missions/replicated-log'
import { messageOrOther } from '../../../i18n/message.ts'
import type { InboxMessage, PendingRequest } from '../../../sim/model/types.ts'
import type { ReviewedDecision } from '../../../sim/model/view/play.ts'
import { cutOffFrom } from '../../../sim/model/view/shapes.ts'
import type { NodeStyle } from '../../../sim/model/view/shapes.ts'
import type { DecisionPictures } from '../../kit/mistakes.ts'
import { kindOf, messageOnCard, nodesInOrder, nodesWhere, subjectOfDecision } from '../../kit/play.ts'
import type { PictureContext } from '../../kit/play.ts'
import { isMessage, majority } from '../../kit/protocol.ts'
import { conflictingVote } from '../../kit/raft.ts'
import {
  entryIdAt,
  findConflict,
  hasEntry,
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
import type { AppendMessage, EntryId, Operation, ReplicatedLogTypes, RequestVote, Self } from '../state.ts'
import { electionDueAtMs } from '../timeouts.ts'
import { knownLogs } from './board.ts'
import { commitCandidates, electionTimerSeconds } from './cards.ts'
import { entriesAfter } from './describe.ts'
import { cellsOf, columnsOf, drawGrid } from './grid.ts'
import type { LogGrid, Row } from './grid.ts'

type Decision = ReviewedDecision<ReplicatedLogTypes, Mistake>
type Cluster = Decision['truth']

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

/** Returns the leader with the highest term. */
const latestLeader = (cluster: Cluster): Self | undefined =>
  liveNodes(cluster)
    .filter(isLeader)
    .toSorted((a, b) => b.disk.term - a.disk.term)[0]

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

function reviewAppend(decision: Decision, message: AppendMessage, { debrief: t }: PlayText): Review {
  const { self } = decision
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
  if (body.term < term)
    return { ...common, saw: t.saw.staleTerm({ messageTerm: body.term, term }), advice: 'stale-term' }
  if (response === 'reject') return { ...common, saw: t.saw.noPrevious(body.prevLog), advice: 'reject' }
  return {
    ...common,
    index: conflictIndex ?? lastNewIndex(body),
    saw:
      conflictIndex === null
        ? t.saw.noConflict
        : t.saw.conflict({ ...entryIdAt(log, conflictIndex), leaderTerm: body.entriesTerm }),
    advice: response,
    after: afterAccepting(self, message),
  }
}

function reviewVote(decision: Decision, message: InboxMessage<RequestVote>, { debrief: t }: PlayText): Review {
  const { self, truth } = decision
  const { from, body } = message
  const kind = kindOf(decision.action)
  const votedFor = conflictingVote(self, message)
  const common = {
    decision: kind === 'nothing' ? undefined : t.voted({ isGranted: kind === 'grant-vote', node: from }),
  }
  if (body.term < self.disk.term)
    return { ...common, saw: t.saw.staleTerm({ messageTerm: body.term, term: self.disk.term }), advice: 'stale-term' }
  if (votedFor !== null) return { ...common, saw: t.saw.votedFor({ node: votedFor }), advice: 'one-vote' }
  const committed = lastCommittedEntry(truth)
  const hasCommitted = truth.nodes.some(({ self: node }) => node.id === from && hasEntry(node.disk.log, committed))
  const own = lastEntryId(self.disk.log)
  return {
    ...common,
    saw: t.saw.lastEntries({ node: from, ...body.lastLog, ownIndex: own.index, ownTerm: own.term }),
    truth: hasCommitted ? t.truth.hadCommitted({ node: from }) : t.truth.lackedCommitted({ node: from, ...committed }),
    index: committed.index,
    advice: isUpToDate(body.lastLog, self.disk.log) ? 'grant-vote' : 'deny-vote',
  }
}

/** Returns the leader after a majority has acknowledged the entry at `index`, and it has committed that entry. */
function afterCommitting(self: Self, index: number): Self {
  const matchIndex = { ...self.memory.matchIndex }
  const furthest = self.peers.toSorted((a, b) => (matchIndex[b] ?? 0) - (matchIndex[a] ?? 0))
  for (const peer of furthest.slice(0, majority(self) - 1)) matchIndex[peer] = Math.max(index, matchIndex[peer] ?? 0)
  return { ...self, memory: { ...self.memory, matchIndex, commitIndex: index } }
}

function reviewCommit({ self, action, truth }: Decision, { debrief: t }: PlayText): Review {
  const { disk } = self
  const majorityIndex = majorityMatchIndex(self)
  const chosen = action !== 'nothing' && action.kind === 'commit' ? action.index : null
  const index = chosen ?? Math.max(majorityIndex, commitCandidates(self)[0] ?? 0)
  const entry = entryIdAt(disk.log, index)
  const replicas = actualReplicaCount(truth, entry)
  const known = t.saw.replicas({ count: replicaCount(self, index), index })
  const reasonToWait = index > majorityIndex ? 'await-majority' : 'await-own-term'
  return {
    decision: chosen === null ? undefined : t.committed(entry),
    saw: entry.term === disk.term ? known : `${known} ${t.saw.olderTerm({ term: entry.term, leaderTerm: disk.term })}`,
    truth: t.truth.replicas({ ...entry, count: replicas, nodes: truth.nodes.length }),
    isTruthMisleading: replicas >= majority(self) !== replicaCount(self, index) >= majority(self),
    index,
    advice: mayCommit(self, index) ? 'commit' : reasonToWait,
    after: afterCommitting(self, mayCommit(self, index) || entry.term === disk.term ? index : disk.log.length),
  }
}

function reviewRequest({ self }: Decision, request: PendingRequest<Operation>, { debrief: t }: PlayText): Review {
  const isApplied = appliedResult(self, request) !== null
  return { saw: t.saw.request({ isApplied }), advice: isApplied ? 'reply' : 'use-log' }
}

function reviewOther(decision: Decision, { debrief: t }: PlayText): Review {
  const { self, situation } = decision
  const kind = kindOf(decision.action)
  const isElectionTimer = situation?.event.on === 'timer' && situation.event.name === 'election'
  if (kind === 'become-leader')
    return {
      saw: t.saw.votes({ needed: majority(self), votes: voteCount(self) }),
      advice: hasWonElection(self) ? 'lead' : 'await-votes',
    }
  if (!isLeader(self) && (kind === 'start-election' || (kind === 'nothing' && isElectionTimer))) {
    const isDue = self.clockMs >= electionDueAtMs(self) || (kind === 'start-election' && decision.mistake === null)
    return { saw: t.saw.timer(electionTimerSeconds(self)), advice: isDue ? 'start-election' : 'await-timeout' }
  }
  return {
    saw: t.saw.log({ length: self.disk.log.length, commitIndex: self.memory.commitIndex }),
    advice: kind === 'set-timing' ? 'timing' : 'routine',
  }
}

function reviewOf(decision: Decision, t: PlayText): Review {
  const { message, request } = subjectOfDecision(decision)
  const event = decision.situation?.event
  const kind = kindOf(decision.action)
  if (message !== undefined && isMessage(message, 'append-entries')) return reviewAppend(decision, message, t)
  if (message !== undefined && isMessage(message, 'request-vote')) return reviewVote(decision, message, t)
  if (request !== undefined) return reviewRequest(decision, request, t)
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

export function explainDecision(decision: Decision, context: PictureContext, t: PlayText): DecisionPictures {
  const { self, truth } = decision
  const review = reviewOf(decision, t)
  const { message } = subjectOfDecision(decision)
  const board = knownLogs(self, messageOnCard(decision.situation), t)
  const actual = trueLogs(decision, board, review.index ?? 0, t)
  const advised = knownLogs(review.after ?? self, message, t)
  // The pictures are compared with the board, so they give up one of its columns only for an entry that they point out.
  const boardColumns = [...board.pinned, ...columnsOf(board, context.size).toReversed()]
  const draw = (grid: LogGrid) =>
    drawGrid({ ...grid, pinned: [...actual.pinned, ...grid.pinned, ...boardColumns] }, context, t)
  const leader = latestLeader(truth)
  const leadership =
    leader === undefined
      ? t.debrief.truth.noLeader
      : t.debrief.truth.leader({ node: leader.id, term: leader.disk.term })
  const advice = t.debrief.advice[review.advice]
  return {
    decision: review.decision ?? messageOrOther(t.debrief.actions, kindOf(decision.action)),
    ifSound: t.debrief.sound,
    saw: review.saw,
    truth: { board: draw(actual), caption: review.truth ?? leadership },
    isTruthMisleading: review.isTruthMisleading ?? false,
    advice: {
      board: draw({ ...advised, title: decision.mistake?.code === 'notPersisted' ? t.pictures.persist : advice.title }),
      caption: `**${advice.title}.** ${advice.text}`,
    },
  }
}
