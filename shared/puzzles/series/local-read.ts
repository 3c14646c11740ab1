// A leader that answers reads without the log, although it may have been replaced (Ongaro and Ousterhout, "In Search of
// an Understandable Consensus Algorithm", 2014, section 8).

import { texts } from '#text/puzzles/replicated-log'
import type { ReplicatedLogTypes, Self } from '../../missions/replicated-log/state.ts'
import { fail } from '../../sim/model/assert.ts'
import type { ClockMs, NodeId } from '../../sim/model/types.ts'
import type { Evidence } from '../evidence.ts'
import { defineSeries } from '../puzzle.ts'
import type { Explanation, PuzzleSetup, PuzzleTimer } from '../puzzle.ts'
import { NO_VOTE_RETRY, createLabels, electionTimer, sendTimer, startWithLeader, write } from './replicated-log.ts'

const t = texts.localRead
const { follow, elect } = texts.rules

const LEASE_MS = 8_000

/** Returns when the lease from the latest acknowledgement ends on the leader's clock, or minus infinity. */
function leaseEndMs({ disk, memory, inbox }: Self): ClockMs {
  const ack = inbox.findLast(({ body }) => body.kind === 'append-accepted' && body.term === disk.term)
  return memory.role === 'leader' && ack !== undefined ? ack.atMs + LEASE_MS : -Infinity
}

const leaseTimer = (node: NodeId): PuzzleTimer<ReplicatedLogTypes> => ({
  node,
  label: texts.labels.timers.lease,
  read: self => (leaseEndMs(self) > -Infinity ? { dueMs: leaseEndMs(self), limitMs: LEASE_MS } : null),
})

const readsWithLease: NonNullable<PuzzleSetup<ReplicatedLogTypes>['replaces']> = ({ rules, misconceptions }) => {
  const logged = rules['append'] ?? fail('there is no rule append')
  const local = misconceptions['reads-alone']?.replaces['append'] ?? fail('there is no misconception reads-alone')
  return {
    ...NO_VOTE_RETRY,
    append: {
      ...logged,
      act: (self, ...rest) => (self.clockMs < leaseEndMs(self) ? local : logged).act(self, ...rest),
    },
  }
}

const timers = [sendTimer('A'), electionTimer, sendTimer('B')]

/** A answered the read as the leader, although B had confirmed the write. */
function explainLocalRead(win: Evidence<ReplicatedLogTypes>): Explanation | undefined {
  const at = win.replyTo(1)
  if (win.replyTo(0)?.node !== 'B' || at?.node !== 'A' || win.stateBefore(at).memory.role !== 'leader') return undefined
  return { at, flaw: t.rules.readAlone, text: t.localRead }
}

/** The same, with a lease that was over in true time, and that a jump of A's clock had prolonged. */
function explainReadLease(win: Evidence<ReplicatedLogTypes>): Explanation | undefined {
  const at = explainLocalRead(win)?.at
  const ack = at && win.delivered('append-accepted', 'A').findLast(({ atMs }) => atMs <= at.atMs)
  if (at === undefined || ack === undefined) return undefined
  const ageMs = at.atMs - ack.atMs
  const hasJumped = win.facts('clock-changed', 'A').some(({ atMs }) => ack.atMs < atMs && atMs < at.atMs)
  if (ageMs < LEASE_MS || !hasJumped) return undefined
  return { at, flaw: t.rules.readWithLease, text: t.readLease, values: { ageMs } }
}

export const localRead = defineSeries<ReplicatedLogTypes>({
  missionId: 'replicated-log',
  setup: {
    durationMs: 28_500,
    timings: { heartbeatIntervalMs: 10_000, timeoutMinMs: 11_000 },
    replaces: () => NO_VOTE_RETRY,
    prepareNode: startWithLeader(4_000),
    requests: [
      { atMs: 12_000, node: 'B', operation: write(1, 1) },
      { atMs: 22_000, node: 'A', operation: { kind: 'read', client: 2, seq: 1, key: 'x' } },
    ],
    tools: { partition: 8_000 },
    stepMs: 5_000,
    conditions: [
      { text: t.conditions.confirmed, client: 0, before: 1, reply: { kind: 'result' }, label: texts.labels.ok },
      { text: t.conditions.stale, client: 1, reply: { value: null }, label: '0' },
    ],
    invariant: 'linearizable',
    rules: [t.rules.readAlone, t.rules.send, follow, elect],
    legend: t.legend,
    timers,
    labels: {
      ...createLabels({ showsTerms: false }),
      reply: ({ operation, value }) => (operation.kind === 'write' ? texts.labels.ok : String(value ?? 0)),
    },
  },
  puzzles: [
    {
      id: 'local-read',
      misconceptions: ['reads-alone'],
      attack: ['partition B 400', 'partition A 10400'],
      explain: explainLocalRead,
      text: t.localRead,
    },
    {
      id: 'read-lease',
      replaces: readsWithLease,
      parameters: { leaseMs: LEASE_MS },
      tools: { partition: 8_000, 'clock-back': 10_000 },
      rules: [t.rules.readWithLease, t.rules.send, follow, elect],
      timers: [sendTimer('A'), leaseTimer('A'), electionTimer, leaseTimer('B')],
      attack: ['partition B 400', 'partition A 10400', 'clock-back A 20400'],
      explain: explainReadLease,
      text: t.readLease,
    },
  ],
  fix: {
    replaces: () => NO_VOTE_RETRY,
    rules: [t.rules.readLogged, t.rules.send, follow, elect],
    timers,
  },
  ending: t.ending,
  source: {
    title: 'etcd issue 741: Consistent reads are not consistent',
    url: 'https://github.com/etcd-io/etcd/issues/741',
  },
})
