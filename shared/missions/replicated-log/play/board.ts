// The board of `replicated-log`: the node's own log, and below it what messages have revealed of each peer's. The peer
// that the card is about moves next to the node's log, and frames mark the entries that Raft's rule compares.

import type { PlayText } from '#text/missions/replicated-log'
import type { InboxMessage, NodeId } from '../../../sim/model/types.ts'
import type { Board, BoardMark, BoardSize, Handle } from '../../../sim/model/view/board.ts'
import type { BoardContext } from '../../../sim/model/view/play.ts'
import { centredRect, mark, rect, strong, text, textMark } from '../../../sim/model/view/shapes.ts'
import { messageOnCard } from '../../kit/play.ts'
import { isMessage } from '../../kit/protocol.ts'
import { findConflict, hasEntry, lastNewIndex, termAt } from '../log.ts'
import { isCandidate, isLeader, replicaCount } from '../protocol.ts'
import { heartbeatIntervalMs } from '../timeouts.ts'
import type { AppendMessage, Message, ReplicatedLogTypes, Self } from '../state.ts'
import { commitCandidates, electionTimerSeconds, SILENT_HEARTBEATS } from './cards.ts'
import { cellsOf, drawGrid, OWN_LOG_KEY } from './grid.ts'
import type { LogGrid, Row } from './grid.ts'

/** The message on the decision card, if any. */
type Focus = InboxMessage<Message> | undefined

/** How long the board marks the place of a truncation. */
const TRUNCATION_NOTICE_MS = 12_000
/** How long the board reports that committed entries were truncated. */
const LOST_COMMITS_NOTICE_MS = 30_000
/** How long the board reports that the node has stepped down. */
const STEP_DOWN_NOTICE_MS = 20_000

/** Returns what a leader's messages of one term have revealed. They stay valid, because a leader only appends. */
function leaderCells(self: Self, appends: readonly AppendMessage[], focus: Focus, t: PlayText): Row['cellAt'] {
  const { log } = self.disk
  const acceptedEnds = appends
    .filter(({ handled, body }) => handled && hasEntry(log, body.prevLog))
    .map(({ from, body }) => Math.min(lastNewIndex(body), self.memory.matchIndex[from] ?? 0))
  const matchIndex = Math.max(0, ...acceptedEnds)
  const incoming = appends.find(({ n }) => n === focus?.n)
  return index => {
    if (incoming !== undefined && index > incoming.body.prevLog.index && index <= lastNewIndex(incoming.body)) {
      const action = { kind: 'accept', message: incoming.n }
      const targets = [{ key: OWN_LOG_KEY, label: t.cards.accept, action }]
      const handle: Handle = { kind: 'drag', label: t.board.incomingEntry({ index }), size: [0, 0], targets }
      return { term: incoming.body.entriesTerm, isIncoming: true, handle }
    }
    const covering = appends.findLast(({ body }) => index >= body.prevLog.index && index <= lastNewIndex(body))?.body
    const sentTerm = index === covering?.prevLog.index ? covering.prevLog.term : covering?.entriesTerm
    const term = sentTerm ?? (index <= matchIndex ? termAt(log, index) : null)
    if (term === null) return 'unknown'
    return { term, isCommitted: index <= self.memory.commitIndex && hasEntry(log, { index, term }) }
  }
}

function peerRow(self: Self, id: NodeId, focus: Focus, t: PlayText): Row {
  const { disk, memory } = self
  const row = (cellAt: Row['cellAt'], note?: string): Row => ({
    id,
    style: { state: memory.lastMessage[id]?.term === disk.term || id === focus?.from ? 'known' : 'unknown' },
    isLeader: id === memory.leader,
    hasOwnVote: id === disk.votedFor && (memory.leader === null || focus?.body.kind === 'request-vote'),
    cellAt,
    note,
  })
  if (isLeader(self)) {
    const own = cellsOf(disk.log, memory.commitIndex)
    const matchIndex = memory.matchIndex[id] ?? 0
    // Until a follower has an entry of this term, its log may be longer than the leader's.
    const knownEnd = termAt(disk.log, matchIndex) === disk.term ? disk.log.length : Infinity
    return row(index => (index <= matchIndex || index > knownEnd ? own(index) : 'unknown'))
  }
  const term = id === focus?.from ? focus.body.term : disk.term
  const messages = self.inbox.filter(({ from, body }) => from === id && body.term === term)
  const appends = messages.filter(message => isMessage(message, 'append-entries'))
  if (appends.length > 0 && (id !== focus?.from || focus.body.kind === 'append-entries'))
    return row(leaderCells(self, appends, focus, t))
  const last = messages.findLast(message => isMessage(message, 'request-vote'))?.body.lastLog
  if (last !== undefined && (id === focus?.from || memory.leader === null))
    return row(
      index => {
        if (index === last.index) return { term: last.term }
        return index < last.index ? 'unknown' : null
      },
      last.index === 0 && id === focus?.from ? t.board.emptyLog : undefined,
    )
  const vote = isCandidate(self) ? memory.votes[id] : undefined
  return row(() => 'unknown', vote === undefined ? undefined : t.board.vote({ isGranted: vote }))
}

function ownRow(self: Self, t: PlayText): Row {
  const own = cellsOf(self.disk.log, self.memory.commitIndex)
  return {
    id: self.id,
    style: { state: 'own', label: t.board.you },
    isLeader: isLeader(self),
    cellAt(index) {
      const cell = own(index)
      if (cell === null || cell.isCommitted === true || !isLeader(self)) return cell
      return {
        ...cell,
        handle: { kind: 'act', label: t.cards.commit({ index }), size: [0, 0], action: { kind: 'commit', index } },
      }
    },
  }
}

/** Returns the note on a recent truncation. The loss of committed entries stays for longer. */
function truncationNote(self: Self, t: PlayText): LogGrid['highlight'] {
  const { lastTruncation, lostCommits, recentReplies } = self.memory
  if (lostCommits !== null && self.clockMs - lostCommits.atMs <= LOST_COMMITS_NOTICE_MS) {
    const { index } = lostCommits
    const lostWrite = recentReplies.findLast(
      ({ reply, isTruncated }) => isTruncated && reply.operation.kind === 'write' && (reply.index ?? 0) >= index,
    )?.reply.operation
    const label =
      lostWrite?.kind === 'write'
        ? t.board.writeLost({ key: lostWrite.key, value: lostWrite.value })
        : t.board.committedLost
    return { index, label, frames: [{ index, from: 0, to: 0 }], color: 'ink' }
  }
  if (lastTruncation === null || self.clockMs - lastTruncation.atMs > TRUNCATION_NOTICE_MS) return undefined
  return {
    index: lastTruncation.index,
    label: t.board.truncated({ count: lastTruncation.count }),
    frames: [],
    color: 'ink',
  }
}

/** Returns the columns that the decision needs, and the frames around what it compares. */
function emphasisOf(self: Self, focus: Focus, t: PlayText): Pick<LogGrid, 'lastIndex' | 'pinned' | 'highlight'> {
  const { log } = self.disk
  const body = focus?.body
  if (body?.kind === 'append-entries') {
    const { index } = body.prevLog
    const frames = [{ index, from: 0, to: 1 }]
    return {
      lastIndex: Math.max(log.length, lastNewIndex(body)),
      pinned: [index, index + 1, findConflict(log, body) ?? 0, log.length],
      highlight: index === 0 ? undefined : { index, label: t.board.previous, frames, color: 'ink' },
    }
  }
  if (body?.kind === 'request-vote') {
    const { index } = body.lastLog
    const lastIndex = Math.max(log.length, index)
    const frames = [
      { index: log.length, from: 0, to: 0 },
      { index, from: 1, to: 1 },
    ]
    return {
      lastIndex: lastIndex + 1,
      pinned: [log.length, index],
      highlight: lastIndex === 0 ? undefined : { index: lastIndex, label: t.board.last, frames, color: 'ink' },
    }
  }
  const highlight = truncationNote(self, t)
  return { lastIndex: log.length + 1, pinned: [...commitCandidates(self), highlight?.index ?? 0], highlight }
}

/** Returns what a node knows of the logs. The debrief uses it too. */
export function knownLogs(self: Self, focus: Focus, t: PlayText): LogGrid {
  const { disk, memory } = self
  const nearest = focus?.from ?? memory.leader
  const peers = self.peers.toSorted((a, b) => Number(b === nearest) - Number(a === nearest))
  return {
    title: t.board.title({ role: memory.role, term: disk.term }),
    rows: [ownRow(self, t), ...peers.map(id => peerRow(self, id, focus, t))],
    commitIndex: memory.commitIndex,
    footerAt: index =>
      isLeader(self) && index > memory.commitIndex && index <= disk.log.length
        ? `${replicaCount(self, index)}/${peers.length + 1}`
        : null,
    ...emphasisOf(self, focus, t),
  }
}

/** Returns a bar that fills until the leader's next heartbeat, or else until the election timeout. */
function timerMark(
  self: Self,
  { width, isCompact, fontPxMin }: BoardSize,
  hasNumbers: boolean,
  t: PlayText,
): BoardMark {
  const sinceHeartbeatMs = Math.max(0, self.clockMs - self.memory.broadcastAtMs)
  const { elapsed, timeout: total } = isLeader(self)
    ? { elapsed: Math.floor(sinceHeartbeatMs / 1_000), timeout: heartbeatIntervalMs(self) / 1_000 }
    : electionTimerSeconds(self)
  const [barWidth, barHeight, margin, y] = isCompact ? [64, 10, 6, 16] : [260, 16, 100, 34]
  const filledWidth = barWidth * Math.min(1, elapsed / total)
  const name = isLeader(self) ? t.board.heartbeat : t.board.timeout
  const label = hasNumbers ? t.board.timer({ elapsed, total }) : name
  return mark(
    'timer',
    [width - margin - barWidth / 2, y],
    [
      text([-barWidth / 2 - 8, 0], label, { sizePx: fontPxMin, anchor: 'end' }),
      ...(filledWidth > 0 ? [rect([-barWidth / 2, -barHeight / 2], filledWidth, barHeight, { fill: 'ink' })] : []),
      centredRect(barWidth, barHeight, { stroke: 'accent-ink' }),
    ],
    { kind: 'act', label: t.board.setTimers, size: [barWidth, barHeight], action: { kind: 'set-timing' } },
  )
}

/** Returns the evidence that the node is losing the lead or has just lost it, if there is any. */
function leadershipNote(self: Self, t: PlayText): string | null {
  const { steppedDownAtMs, lastMessage, electionTimerStartedAtMs } = self.memory
  if (!isLeader(self))
    return steppedDownAtMs !== null && self.clockMs - steppedDownAtMs <= STEP_DOWN_NOTICE_MS
      ? t.board.steppedDown
      : null
  const silenceMs = (peer: NodeId): number =>
    self.clockMs - Math.max(lastMessage[peer]?.atMs ?? 0, electionTimerStartedAtMs)
  const silent = self.peers.filter(peer => silenceMs(peer) > SILENT_HEARTBEATS * heartbeatIntervalMs(self))
  return silent.length === 0 ? null : t.board.silentPeers({ peers: silent })
}

/** Returns the line above a wide grid: the note on the leadership, or else the legend. */
function captionMarks(self: Self, note: string | null, size: BoardSize, t: PlayText): BoardMark[] {
  const newestTerm = self.disk.log.at(-1)?.term
  const at = [size.width / 2, 34] as const
  if (size.isCompact) return []
  if (note !== null) return [textMark('leadership', at, note, strong(22, 'accent-ink'))]
  if (newestTerm === undefined) return []
  return [textMark('legend', at, t.board.legend({ term: newestTerm }), { sizePx: size.fontPxMin })]
}

export function drawBoard(self: Self, context: BoardContext<ReplicatedLogTypes>, t: PlayText): Board {
  const { size, situation, isUnguided = false } = context
  const logs = knownLogs(self, messageOnCard(situation), t)
  // Without guidance, the student counts the replicas and reads the timer here. An entry of an earlier term never
  // gets a count, because no number of replicas commits it.
  const footerAt = (index: number): string | null =>
    isUnguided || termAt(self.disk.log, index) !== self.disk.term ? null : (logs.footerAt?.(index) ?? null)
  const { summary, decidingFacts, marks } = drawGrid({ ...logs, footerAt }, context, t)
  const showsTimer = isUnguided && !isLeader(self) && situation?.event.on === 'timer'
  const note = leadershipNote(self, t)
  const notes = [
    ...(note === null ? [] : [`${note}.`]),
    ...(showsTimer ? [t.cards.timer(electionTimerSeconds(self))] : []),
  ]
  return {
    summary: [summary, ...notes].join(' '),
    decidingFacts: [decidingFacts, ...notes].join(' '),
    marks: [...marks, ...captionMarks(self, note, size, t), timerMark(self, size, showsTimer, t)],
  }
}
