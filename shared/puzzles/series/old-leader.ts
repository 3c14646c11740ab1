// A leader that does not know that it has been replaced, and the lease that stops it (Ongaro, "Consensus: Bridging
// Theory and Practice", 2014, section 6.4.1).

import { texts } from '#text/puzzles/election'
import type { ElectionTypes, Self } from '../../missions/election/state.ts'
import { fail } from '../../sim/model/assert.ts'
import type { ClockMs, NodeId } from '../../sim/model/types.ts'
import type { Evidence } from '../evidence.ts'
import { NEVER_MS, defineSeries } from '../puzzle.ts'
import type { Explanation, PuzzleSetup, PuzzleText, PuzzleTimer } from '../puzzle.ts'
import { describeRole, electionTimer, isRejection, labels } from './election.ts'

const t = texts.oldLeader
const TIMEOUT_MS = 12_000
const LEASE_MS = 11_000

/** Returns when a leader's lease began, or minus infinity. Of three nodes, the leader and one other are a majority. */
type LeaseStart = (self: Self) => ClockMs

const heartbeatSentAtMs: LeaseStart = ({ memory }) => Math.max(...Object.values(memory.acks))

const ackArrivedAtMs: LeaseStart = ({ inbox, disk }) =>
  inbox.findLast(({ body }) => body.kind === 'heartbeat-ack' && body.term === disk.term && !isRejection(body))?.atMs ??
  -Infinity

const holdsFlawedLease = (self: Self): boolean =>
  self.memory.role === 'leader' && self.clockMs < ackArrivedAtMs(self) + LEASE_MS

const timer = (node: NodeId, label: string, startMs: (self: Self) => ClockMs): PuzzleTimer<ElectionTypes> => ({
  node,
  label,
  read: self => (startMs(self) === -Infinity ? null : { dueMs: startMs(self) + LEASE_MS, limitMs: LEASE_MS }),
})

function withLease(startMs: LeaseStart, rule: PuzzleText): Partial<PuzzleSetup<ElectionTypes>> {
  const leaseOf = (node: NodeId) =>
    timer(node, t.lease, self => (self.memory.role === 'leader' ? startMs(self) : -Infinity))
  const voteDelay = timer('C', t.voteDelay, ({ memory }) => memory.leader?.atMs ?? -Infinity)
  return {
    misconceptions: [],
    timings: { leaseMs: LEASE_MS, voteDelayMs: LEASE_MS },
    rules: [t.rules.heartbeat, t.rules.election, t.rules.delayedVote, rule],
    legend: t.leaseLegend,
    labels: {
      ...labels,
      state: self =>
        self.memory.role === 'leader' && self.clockMs >= startMs(self) + LEASE_MS
          ? { label: t.withoutLease, tone: 'active' }
          : describeRole(self),
    },
    timers: [leaseOf('A'), electionTimer('B'), leaseOf('B'), voteDelay],
  }
}

const answeredBy = (node: NodeId) => ({ reply: {}, from: node, label: texts.labels.reply({ node }) })

/** A answered in an earlier term than B had. */
function explainOldLeader(win: Evidence<ElectionTypes>): Explanation | undefined {
  const [first, at] = [win.replyTo(0), win.replyTo(1)]
  if (first === undefined || at === undefined || at.reply.term >= first.reply.term) return undefined
  return { at, flaw: t.rules.serve, text: t.oldLeader, values: { oldTerm: at.reply.term, term: first.reply.term } }
}

/** The lease with which A answered came from an acknowledgement that arrived when B already led. */
function explainLateAck(win: Evidence<ElectionTypes>): Explanation | undefined {
  const at = win.delivered('heartbeat-ack', 'A').findLast(({ n }) => n < (win.replyTo(1)?.n ?? 0))
  const sent = win.sent('heartbeat-ack').find(({ message }) => message === at?.message)
  if (at === undefined || sent === undefined || win.stateAt('B', at.atMs).memory.role !== 'leader') return undefined
  return { at, flaw: t.rules.leaseFromAck, text: t.lateAck, values: { from: at.from, ageMs: at.atMs - sent.atMs } }
}

export const oldLeader = defineSeries<ElectionTypes>({
  missionId: 'election',
  setup: {
    durationMs: 28_000,
    latenciesMs: [1_000, 2_000],
    misconceptions: ['overconfident'],
    timings: { heartbeatIntervalMs: 8_000, voteDelayMs: 0, voteRetryMs: NEVER_MS },
    parameters: { timeoutMs: TIMEOUT_MS },
    prepareNode({ id, clockMs, disk, memory }) {
      Object.assign(disk, { term: 1, votedFor: 'A', manualTimeoutMs: id === 'B' ? TIMEOUT_MS : NEVER_MS })
      if (id === 'A') Object.assign(memory, { role: 'leader', electedAtMs: clockMs + 1_000 })
      else memory.leader = { id: 'A', term: 1, atMs: clockMs }
    },
    requests: [
      { atMs: 19_000, node: 'B', operation: { kind: 'request', id: 1 } },
      { atMs: 22_000, node: 'A', operation: { kind: 'request', id: 2 } },
    ],
    tools: { partition: 14_000 },
    stepMs: 2_000,
    conditions: [
      {
        ...answeredBy('B'),
        text: t.conditions.first,
        client: 0,
        before: 1,
        needsTimer: { timer: electionTimer('B'), miss: texts.noElection },
      },
      { ...answeredBy('A'), text: t.conditions.second, question: t.question, client: 1 },
    ],
    invariant: 'no-stale-serve',
    rules: [t.rules.heartbeat, t.rules.election, t.rules.vote, t.rules.serve],
    legend: t.legend,
    timers: [electionTimer('B')],
    labels,
  },
  puzzles: [
    { id: 'old-leader', attack: ['partition A 8400'], explain: explainOldLeader, text: t.oldLeader },
    {
      id: 'late-ack',
      ...withLease(ackArrivedAtMs, t.rules.leaseFromAck),
      replaces: ({ rules }) => ({
        serve: { ...(rules['serve'] ?? fail('the mission has no rule "serve"')), when: holdsFlawedLease },
      }),
      tools: { partition: 14_000, delay: 18_500 },
      attack: ['delay C>A heartbeat-ack 1.1 #1', 'partition A 8400'],
      explain: explainLateAck,
      text: t.lateAck,
    },
  ],
  fix: { ...withLease(heartbeatSentAtMs, t.rules.leaseFromHeartbeat), replaces: () => ({}) },
  ending: t.ending,
  source: {
    title: 'etcd issue 741: Consistent reads are not consistent',
    url: 'https://github.com/etcd-io/etcd/issues/741',
  },
})
