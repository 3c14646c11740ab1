// Why Spanner waits before it commits (Corbett et al., "Spanner: Google's Globally-Distributed Database", 2012, section
// 4.1.2). A node cannot tell which half of a round trip was slow, so its clock ends up either behind or ahead. What the
// player reads as a node's clock is TrueTime's `latest`. No clock drifts, so that every number follows from the rules.

import { texts as t } from '#text/puzzles/truetime'
import { ruleBuilder } from '../../missions/kit/protocol.ts'
import { clockWhenEarliestIs, masterTimeMs, masterTimestamp } from '../../missions/truetime/clock.ts'
import type { Timestamp } from '../../missions/truetime/clock.ts'
import { uncommittedWrites, versionsOf } from '../../missions/truetime/queries.ts'
import { INITIAL_VERSIONS, isMaster, keyOf } from '../../missions/truetime/state.ts'
import type { Message, Self, TrueTimeTypes, Version } from '../../missions/truetime/state.ts'
import { CLOCK_START_MS } from '../../sim/model/limits.ts'
import type { NodeId, SimMs } from '../../sim/model/types.ts'
import type { LaneState } from '../../sim/model/view/sequence.ts'
import type { Evidence } from '../evidence.ts'
import { NEVER_MS, defineSeries } from '../puzzle.ts'
import type { Explanation, PuzzleLabels, PuzzleTimer } from '../puzzle.ts'

type Win = Evidence<TrueTimeTypes>

const ACCOUNT = keyOf('A')
/** The mission's initial value stands for an empty account. */
const EMPTY = INITIAL_VERSIONS[1]
const AMOUNT = 50
const POLL_AT_MS: { readonly [node: NodeId]: SimMs } = { A: 1_000, B: 9_000 }

const onAxis = (timestamp: Timestamp): number => timestamp - masterTimestamp(CLOCK_START_MS)
const describeBalance = ({ value }: Version): string => t.balance({ amount: value - EMPTY.value })

/** Returns by how many seconds a node's clock is ahead of true time, or null until it is set. */
const leadOf = ({ memory: { bounds } }: Self): number | null =>
  bounds && (bounds.latestMs - masterTimeMs(bounds.atMs)) / 1_000

function describeNode(self: Self): LaneState {
  const lead = leadOf(self)
  if (lead === null) return { label: isMaster(self) ? t.states.exact : t.states.unset, tone: 'idle' }
  const clock = t.states[lead < 0 ? 'behind' : 'ahead']({ seconds: Math.abs(lead) })
  const deposit = versionsOf(self).find(({ value }) => value > EMPTY.value)
  if (deposit === undefined) return { label: clock, tone: 'idle' }
  return { label: t.states.written({ amount: AMOUNT, timestamp: onAxis(deposit.timestamp), clock }), tone: 'active' }
}

function describeMessage(body: Message): string {
  switch (body.kind) {
    case 'time-request':
      return t.messages.poll
    case 'time-reply':
      return t.messages.time({ timeMs: body.timeMs - masterTimeMs(CLOCK_START_MS) })
    case 'read':
      return t.messages.read({ timestamp: onAxis(body.timestamp) })
    case 'read-reply':
      return describeBalance(body.version)
  }
}

const labels: PuzzleLabels<TrueTimeTypes> = {
  role: node => (node in POLL_AT_MS ? t.roles.bank : t.roles.master),
  state: describeNode,
  message: describeMessage,
  request: ({ kind }) => (kind === 'write' ? t.requests.deposit({ amount: AMOUNT }) : t.requests.read),
  reply: ({ kind, version }) => (kind === 'committed' ? t.confirmed : describeBalance(version)),
}

const commitWait: PuzzleTimer<TrueTimeTypes> = {
  node: 'A',
  label: t.wait,
  read(self) {
    const [waiting] = uncommittedWrites(self)
    const started = waiting && self.memory.started[waiting.request.n]
    if (waiting === undefined || started === undefined || self.memory.bounds === null) return null
    const dueMs = clockWhenEarliestIs(self.memory.bounds, waiting.timestamp + 1, self.disk.driftPercentMax)
    return { dueMs, limitMs: dueMs - started.atMs }
  },
}

/** Unlike the misconception `no-wait`, this also covers a write that arrived before the clock was set. */
const commitAtOnce = ruleBuilder<TrueTimeTypes>()({
  on: ['request', 'timer write-ready'],
  category: 'decision',
  when: self => uncommittedWrites(self).length > 0,
  act: self => uncommittedWrites(self).map(({ request }) => ({ kind: 'commit', request: request.n })),
})

/** Takes the master's answer for the present time, as if it had arrived at once. */
function copyTime({ memory, clockMs }: Self, _from: NodeId, body: Message): void {
  if (body.kind === 'time-reply') memory.bounds = { earliestMs: body.timeMs, latestMs: body.timeMs, atMs: clockMs }
}

/** Returns the timestamps of the deposit and of the read, if the read's is lower. */
function findInversion(win: Win): { written: number; read: number } | undefined {
  const [deposit, read] = [0, 1].map(client => win.replyTo(client)?.reply)
  if (deposit === undefined || read?.kind !== 'value' || read.timestamp >= deposit.version.timestamp) return undefined
  return { written: onAxis(deposit.version.timestamp), read: onAxis(read.timestamp) }
}

function explainPastRead(win: Win): Explanation | undefined {
  const [at] = win.delivered('time-reply', 'B')
  const timestamps = findInversion(win)
  if (at === undefined || timestamps === undefined) return undefined
  const seconds = -(leadOf(win.stateAt('B', at.atMs)) ?? 0)
  return seconds > 0 ? { at, flaw: t.rules.copy, text: t.pastRead, values: { ...timestamps, seconds } } : undefined
}

function explainFutureWrite(win: Win): Explanation | undefined {
  const at = win.replyTo(0)
  const timestamps = findInversion(win)
  if (at === undefined || timestamps === undefined || timestamps.written * 1_000 <= at.atMs) return undefined
  return { at, flaw: t.rules.noWait, text: t.futureWrite, values: { ...timestamps, atMs: at.atMs } }
}

export const futureWrite = defineSeries<TrueTimeTypes>({
  missionId: 'truetime',
  setup: {
    durationMs: 25_000,
    latenciesMs: [1_000, 1_000],
    replaces: () => ({ commit: commitAtOnce }),
    timings: { pollIntervalMs: NEVER_MS, retryMs: NEVER_MS },
    prepareNode({ id, disk, memory, clockMs }) {
      disk.driftPercentMax = 0
      memory.bounds = null
      memory.nextPollAtMs = clockMs + (POLL_AT_MS[id] ?? NEVER_MS)
    },
    requests: [
      { atMs: 12_000, node: 'A', operation: { kind: 'write', key: ACCOUNT, value: EMPTY.value + AMOUNT } },
      { atMs: 19_000, node: 'B', operation: { kind: 'read', key: ACCOUNT } },
    ],
    // Every pause ends on an even second, so no timestamp is rounded, and no OK ties with the start of the read.
    tools: { delay: 8_000, pause: 11_600 },
    stepMs: 2_000,
    conditions: [
      { text: t.conditions.confirmed, client: 0, reply: { kind: 'committed' }, before: 1, label: t.confirmed },
      {
        text: t.conditions.missed,
        question: t.question,
        client: 1,
        reply: { kind: 'value', version: EMPTY },
        label: describeBalance(EMPTY),
      },
    ],
    invariant: 'external-consistency',
    rules: [t.rules.addRoundTrip, t.rules.noWait, t.rules.read],
    legend: t.legend,
    labels,
  },
  puzzles: [
    {
      id: 'past-read',
      // The mission would raise a timestamp that is below an earlier read's, which no printed rule says.
      misconceptions: ['ignores-reads'],
      rules: [t.rules.copy, t.rules.noWait, t.rules.read],
      replaces: () => ({ commit: commitAtOnce, synchronize: null }),
      onDelivery: copyTime,
      attack: ['delay C>B time-reply 19000 #1'],
      explain: explainPastRead,
      text: t.pastRead,
    },
    {
      id: 'future-write',
      attack: ['delay A>C time-request 11000 #1'],
      explain: explainFutureWrite,
      text: t.futureWrite,
    },
  ],
  fix: {
    durationMs: 30_000,
    replaces: () => ({}),
    onDelivery() {},
    rules: [t.rules.addRoundTrip, t.rules.wait, t.rules.readAfterWait],
    timers: [commitWait],
  },
  ending: t.ending,
  source: {
    title: 'Spanner: TrueTime and external consistency',
    url: 'https://cloud.google.com/spanner/docs/true-time-external-consistency',
  },
})
