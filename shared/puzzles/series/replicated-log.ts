// What the puzzles of the mission `replicated-log` share: one register `x`, whose value is 0 at first. A leads, and
// only B's election timeout is short enough to expire.

import { texts as t } from '#text/puzzles/replicated-log'
import { isPreVoteReply } from '../../missions/replicated-log/extensions.ts'
import type { Command, Entry, Operation, ReplicatedLogTypes, Self } from '../../missions/replicated-log/state.ts'
import { electionDueAtMs, electionTimeoutMs } from '../../missions/replicated-log/timeouts.ts'
import { fail } from '../../sim/model/assert.ts'
import type { FactOf } from '../../sim/model/facts.ts'
import type { NodeId, SimMs } from '../../sim/model/types.ts'
import type { Evidence } from '../evidence.ts'
import { NEVER_MS } from '../puzzle.ts'
import type { Condition, PuzzleLabels, PuzzleSetup, PuzzleTimer } from '../puzzle.ts'

type Timer = PuzzleTimer<ReplicatedLogTypes>

/** Resending RequestVote only speeds up an election, and would need a fifth printed rule. */
export const NO_VOTE_RETRY = { 'resend-request-vote': null }

export const write = (client: number, value: number): Operation => ({ kind: 'write', client, seq: 1, key: 'x', value })

/** Lets A lead `term`, and first send its log at `firstSendAtMs`. */
export const startWithLeader =
  (
    firstSendAtMs: SimMs,
    term = 1,
    logs: { [node: NodeId]: readonly Omit<Entry, 'writeNumber'>[] } = {},
  ): NonNullable<PuzzleSetup<ReplicatedLogTypes>['prepareNode']> =>
  ({ id, peers, clockMs, timings: { heartbeatIntervalMs }, disk, memory }) => {
    disk.term = term
    disk.votedFor = 'A'
    disk.log = (logs[id] ?? []).map((entry, offset) => ({ ...entry, writeNumber: offset + 1 }))
    disk.writeCount = disk.log.length
    if (id !== 'B') disk.timingOverride = { timeoutMinMs: NEVER_MS, heartbeatIntervalMs }
    memory.timeoutJitterPercents.fill(0)
    memory.leader = 'A'
    if (id !== 'A') return
    memory.role = 'leader'
    memory.nextIndex = Object.fromEntries(peers.map(peer => [peer, 1]))
    memory.broadcastAtMs = clockMs + firstSendAtMs - heartbeatIntervalMs
  }

export const sendTimer = (node: NodeId): Timer => ({
  node,
  label: t.labels.timers.send,
  read: ({ memory: { role, broadcastAtMs }, timings: { heartbeatIntervalMs } }) =>
    role === 'leader' ? { dueMs: broadcastAtMs + heartbeatIntervalMs, limitMs: heartbeatIntervalMs } : null,
})

export const electionTimer: Timer = {
  node: 'B',
  label: t.labels.timers.election,
  read: self =>
    self.memory.role === 'leader' ? null : { dueMs: electionDueAtMs(self), limitMs: electionTimeoutMs(self) },
}

/** Returns whether a node's log has the write x=1. */
export const hasWrite = ({ disk }: Self): boolean => disk.log.some(({ command }) => command?.client === 1)

/** Returns the sending of the vote that made B the leader, unless B had x=1 by then. */
export function findVoteAgainstWrite(win: Evidence<ReplicatedLogTypes>): FactOf<'sent'> | undefined {
  const counted = win.delivered('vote', 'B').find(({ body }) => body.granted)
  if (counted === undefined) return undefined
  const elected = win.stateAt('B', counted.atMs)
  if (elected.memory.role !== 'leader' || hasWrite(elected)) return undefined
  return win.sent('vote').find(({ message }) => message === counted.message)
}

/** The first entry that A and C can have is the write x=1. */
const hasDeletedWrite = ({ id, memory }: Self): boolean => id !== 'B' && memory.lastTruncation?.index === 1

/** The OK must be A's. If A deletes an unconfirmed write, its client goes on to B, and nothing is lost. */
export const confirmedThenDeleted: readonly Condition<ReplicatedLogTypes>[] = [
  {
    text: t.conditions.confirmed,
    question: t.question,
    client: 0,
    reply: { kind: 'result' },
    from: 'A',
    label: t.labels.okFrom({ node: 'A' }),
  },
  {
    text: t.conditions.deleted,
    node: 'A',
    isReached: hasDeletedWrite,
    label: t.labels.deleted,
    needsTimer: { timer: electionTimer, miss: t.noElection },
  },
]

function formatCommand(command: Command): string {
  if (command === null) return t.labels.noOp
  return command.kind === 'write' ? `x=${command.value}` : t.labels.readEntry
}

export function createLabels({ showsTerms }: { showsTerms: boolean }): PuzzleLabels<ReplicatedLogTypes> {
  const withTerm = (text: string, term: number): string => (showsTerms ? t.labels.withTerm({ text, term }) : text)
  return {
    state(self) {
      const { disk, memory } = self
      const log = `[${disk.log.map(({ command, term }) => withTerm(formatCommand(command), term)).join(', ')}]`
      if (memory.role === 'leader') return { label: `${withTerm(t.labels.leader, disk.term)} ${log}`, tone: 'strong' }
      if (memory.role === 'candidate') return { label: `${t.labels.candidate} ${log}`, tone: 'rival' }
      if (hasDeletedWrite(self)) return { label: `${t.labels.deleted} ${log}`, tone: 'rival' }
      return { label: log, tone: hasWrite(self) ? 'active' : 'idle' }
    },
    message(body) {
      if (body.kind === 'vote') return body.granted ? t.labels.yes : t.labels.no
      if (body.kind === 'append-rejected') return t.labels.no
      if (body.kind === 'pre-vote' || isPreVoteReply(body)) return fail('no puzzle uses PreVote')
      if (body.kind !== 'append-entries') return t.labels.messages[body.kind]
      if (body.commands.length === 0) return t.labels.heartbeat
      return withTerm(body.commands.map(formatCommand).join(', '), body.entriesTerm)
    },
    request: operation => (operation.kind === 'write' ? t.labels.write(operation) : t.labels.read),
    reply: (_reply, node) => t.labels.okFrom({ node }),
  }
}
