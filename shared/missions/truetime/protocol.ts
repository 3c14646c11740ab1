// Commit wait and snapshot reads, as in Spanner (Corbett et al., "Spanner: Google's Globally-Distributed Database",
// 2012, section 4.1). Each node owns one key, so there is no Paxos and no two-phase commit. clock.ts has TrueTime.
//
// A write gets a commit timestamp no less than `latest` at its arrival (the paper's start rule), and stays invisible
// until `earliest` has passed that timestamp (commit wait). So its timestamp lies between its request and its reply in
// true time, and whatever starts afterwards, at any node, gets a higher one. A read takes `latest` at the node that the
// client contacted, and the owner returns the newest version at or before it.
//
// These rules differ from the paper, or fill its gaps:
// - Spanner delays a read until no write can get a lower timestamp (safe time). Here the owner answers at once, and
//   persists `lastUsed`, above which it places every later write. A read waits only for a write in commit wait.
// - A write in commit wait is held in memory. A crash or the client's timeout aborts it, which is safe because no read
//   has seen it. On disk it would block reads long after its client had gone.
// - A restarted node starts no request until a time master has replied.
// - A time reply repeats when its request was sent, so a late or duplicated reply gives wide bounds, never wrong ones.
// - Reads between nodes are retransmitted, and the owner repeats its answer without deciding again.

import { fail } from '../../sim/model/assert.ts'
import type { Effects } from '../../sim/model/mission-model.ts'
import { DELAY, NEEDLESS, unsafe } from '../../sim/model/mistake.ts'
import type { MistakeOf } from '../../sim/model/mistake.ts'
import type { ClockMs, NodeEvent } from '../../sim/model/types.ts'
import type { ProtocolDefinition } from '../kit/define-mission.ts'
import { appendRecent, earliestOf, field, isMessage, ruleBuilder } from '../kit/protocol.ts'
import type { ActionDefinitions } from '../kit/protocol.ts'
import { advance, boundsFromReply, clockWhenEarliestIs, intersect, masterTimeMs, widthMs } from './clock.ts'
import type { Bounds, Timestamp } from './clock.ts'
import {
  answerWith,
  boundsNow,
  byTimestamp,
  earlierAnswerTo,
  findNewWrite,
  findTask,
  findTaskFor,
  findUncommittedWrite,
  forwardedReads,
  intervalNow,
  isDue,
  mayCommit,
  mustCommit,
  newWrites,
  openReads,
  readableVersion,
  readIdOf,
  rightSourceFor,
  tasksOf,
  timestampFrom,
  uncommittedWrites,
  versionAt,
  versionsOf,
} from './queries.ts'
import type { NewWrite, ReadMessage } from './queries.ts'
import {
  INITIAL_VERSIONS,
  initialState,
  isMaster,
  keyOf,
  mastersAmong,
  nodesOf,
  ownerOf,
  TIMESTAMP_SOURCES,
} from './state.ts'
import type {
  Action,
  AnswerDetails,
  AssignDetails,
  CommitDetails,
  Progress,
  Refusal,
  Request,
  Self,
  TimestampSource,
  TrueTimeTypes,
  Version,
} from './state.ts'

type Out = Effects<TrueTimeTypes>

/** Enough polls for the two minutes that the board shows. */
const POLLS_MAX = 12
const VALUE_MAX = 9_999

// State transitions

const progressOf = (self: Self, request: Request): Progress =>
  self.memory.started[request.n] ?? fail(`request ${request.n} has not been started`)

const timestampOf = (self: Self, request: Request): Timestamp =>
  progressOf(self, request).timestamp ?? fail(`request ${request.n} has no timestamp`)

function narrowBounds(self: Self, reported: Bounds, pollSentAtMs: ClockMs): void {
  const { memory, clockMs } = self
  const before = boundsNow(self)
  memory.bounds = before === null ? reported : intersect(before, reported)
  const poll = memory.polls.find(({ sentAtMs }) => sentAtMs === pollSentAtMs)
  if (poll === undefined) return
  poll.result ??= { atMs: clockMs, narrowedByMs: 0 }
  poll.result.narrowedByMs += widthMs(before ?? reported) - widthMs(memory.bounds)
  if (poll === memory.polls.at(-1)) memory.nextPollAtMs = pollSentAtMs + self.timings.pollIntervalMs
}

function forwardRead(self: Self, request: Request, out: Out): void {
  const { key } = request.operation
  progressOf(self, request).atMs = self.clockMs
  const timestamp = timestampOf(self, request)
  out.send(ownerOf(key), { kind: 'read', readId: readIdOf(self, request), key, timestamp })
}

function startRequest(self: Self, request: Request, out: Out): void {
  const { memory, requests } = self
  const { operation } = request
  for (const requestNumber of Object.keys(memory.started))
    if (!requests.some(({ n }) => n === Number(requestNumber))) delete memory.started[requestNumber]
  const interval = intervalNow(self) ?? fail('the node has no interval')
  const readTimestamp = operation.kind === 'read-at' ? operation.timestamp : interval.latest
  const timestamp = operation.kind === 'write' ? null : readTimestamp
  memory.started[request.n] = { interval, timestamp, atMs: self.clockMs }
  if (operation.key !== keyOf(self.id)) forwardRead(self, request, out)
}

/** Returns the version with this value, and persists `lastUsed` so that no later write precedes the read. */
function readVersion(self: Self, timestamp: Timestamp, value: number, out: Out): Version {
  const { isCommitted: _isCommitted, ...version } =
    versionsOf(self).find(other => other.value === value) ?? fail(`no version has the value ${value}`)
  self.disk.lastUsed = Math.max(self.disk.lastUsed, timestamp)
  if (timestamp >= (self.disk.lastRead?.timestamp ?? 0)) self.disk.lastRead = { timestamp, value }
  out.sync()
  return version
}

function replyToRead(self: Self, request: Request, version: Version, out: Out): void {
  const { kind, key } = request.operation
  const timestamp = timestampOf(self, request)
  out.reply(request, { kind: 'value', key, version, timestamp, isCurrent: kind === 'read' })
}

function sendAnswer({ from, body: { readId, key } }: ReadMessage, version: Version, out: Out): void {
  out.send(from, { kind: 'read-reply', readId, key, version })
}

// Actions: what a node can do. A student can take them even when the protocol forbids it.

const NOT_THIS_STEP: Refusal = { code: 'not-this-step' }

const refuseUnknownValue = (self: Self, value: number): Refusal | null =>
  versionsOf(self).some(version => version.value === value) ? null : { code: 'no-such-version' }

function assignDetails(self: Self, { request, source }: { request: Request; source: TimestampSource }): AssignDetails {
  const write = findNewWrite(self, request.n) ?? fail(`request ${request.n} needs no timestamp`)
  const timestamp = timestampFrom(self, write, source)
  return { key: request.operation.key, timestamp, latest: write.interval.latest, lastUsed: self.disk.lastUsed }
}

const commitDetails = (self: Self, { request }: { request: Request }): CommitDetails => ({
  key: request.operation.key,
  timestamp: timestampOf(self, request),
  earliest: intervalNow(self)?.earliest ?? 0,
})

const answerDetails = (self: Self, timestamp: Timestamp, value: number): AnswerDetails => ({
  key: keyOf(self.id),
  timestamp,
  value,
  visible: versionAt(versionsOf(self), timestamp)?.value ?? value,
})

const valueField = field.integer({ min: 1, max: VALUE_MAX, defaultValue: INITIAL_VERSIONS[1].value })

const actions: ActionDefinitions<TrueTimeTypes> = {
  poll: {
    perform(self, _action, out) {
      const { memory, clockMs } = self
      memory.polls = [...memory.polls, { sentAtMs: clockMs, result: null }].slice(-POLLS_MAX)
      memory.nextPollAtMs = clockMs + self.timings.retryMs
      for (const master of mastersAmong(nodesOf(self))) out.send(master, { kind: 'time-request', sentAtMs: clockMs })
    },
    refusal: self => (isMaster(self) ? NOT_THIS_STEP : null),
  },
  'send-time': {
    fields: { message: field.message('time-request') },
    perform: (self, { message: { from, body } }, out) =>
      out.send(from, { kind: 'time-reply', sentAtMs: body.sentAtMs, timeMs: masterTimeMs(self.clockMs) }),
  },
  synchronize: {
    fields: { message: field.message('time-reply') },
    perform(self, { message: { body, atMs } }) {
      const { driftPercentMax } = self.disk
      const onArrival = boundsFromReply(body.timeMs, body.sentAtMs, atMs, driftPercentMax)
      narrowBounds(self, advance(onArrival, self.clockMs, driftPercentMax), body.sentAtMs)
    },
  },
  'read-clock': {
    fields: { request: field.request() },
    refusal(self, { request }) {
      if (self.memory.bounds === null) return { code: 'clock-unknown' }
      return request.n in self.memory.started ? { code: 'already-started' } : null
    },
    perform: (self, { request }, out) => startRequest(self, request, out),
  },
  assign: {
    fields: { request: field.request(), source: field.choice(TIMESTAMP_SOURCES) },
    refusal: (self, { request }) => (findNewWrite(self, request.n) === undefined ? NOT_THIS_STEP : null),
    extraFactFields: assignDetails,
    perform(self, action) {
      const { timestamp } = assignDetails(self, action)
      progressOf(self, action.request).timestamp = timestamp
      self.disk.lastUsed = Math.max(self.disk.lastUsed, timestamp)
    },
  },
  commit: {
    fields: { request: field.request() },
    refusal: (self, { request }) => (findUncommittedWrite(self, request.n) === undefined ? NOT_THIS_STEP : null),
    extraFactFields: commitDetails,
    perform(self, { request }, out) {
      const { value, timestamp } = findUncommittedWrite(self, request.n) ?? fail(`request ${request.n} cannot commit`)
      const version = { value, timestamp, earliestAtCommit: commitDetails(self, { request }).earliest }
      self.disk.versions = appendRecent(self.disk.versions, { ...version }).toSorted(byTimestamp)
      self.memory.committedAtMs = self.clockMs
      self.memory.lastCommit = { timestamp, tookMs: self.clockMs - request.atMs }
      out.sync()
      const latestOnArrival = progressOf(self, request).interval.latest
      out.reply(request, { kind: 'committed', key: request.operation.key, version, latestOnArrival })
    },
  },
  'answer-client': {
    fields: { request: field.request(), value: valueField },
    refusal: (self, { request, value }) =>
      findTask(self, { request: request.n })?.step === 'answer' ? refuseUnknownValue(self, value) : NOT_THIS_STEP,
    extraFactFields: (self, { request, value }) => answerDetails(self, timestampOf(self, request), value),
    perform: (self, { request, value }, out) =>
      replyToRead(self, request, readVersion(self, timestampOf(self, request), value, out), out),
  },
  'answer-peer': {
    fields: { message: field.message('read'), value: valueField },
    refusal: (self, { message, value }) =>
      earlierAnswerTo(self, message) === undefined ? refuseUnknownValue(self, value) : NOT_THIS_STEP,
    extraFactFields: (self, { message, value }) => answerDetails(self, message.body.timestamp, value),
    perform(self, { message, value }, out) {
      const { readId, timestamp } = message.body
      const version = readVersion(self, timestamp, value, out)
      self.memory.answers = appendRecent(self.memory.answers, { readId, version })
      // The answer also serves the duplicates that arrived while the read was waiting.
      for (const other of self.inbox) if (isMessage(other, 'read') && other.body.readId === readId) other.handled = true
      sendAnswer(message, version, out)
    },
  },
  'repeat-answer': {
    fields: { message: field.message('read') },
    refusal: (self, { message }) => (earlierAnswerTo(self, message) === undefined ? NOT_THIS_STEP : null),
    perform: (self, { message }, out) =>
      sendAnswer(message, earlierAnswerTo(self, message) ?? fail('the read has not been answered'), out),
  },
  'relay-answer': {
    fields: { message: field.message('read-reply') },
    perform(self, { message: { body } }, out) {
      const read = forwardedReads(self).find(({ request }) => readIdOf(self, request) === body.readId)
      if (read !== undefined) replyToRead(self, read.request, body.version, out)
    },
  },
  retransmit: {
    perform(self, _action, out) {
      for (const { request } of forwardedReads(self)) forwardRead(self, request, out)
    },
  },
}

// Timers

/**
 * A student's page advances the clock between the node's steps at the true rate, and so runs ahead of a slow clock. A
 * timer this long before the end of commit wait corrects the page, so that it does not show the end too soon.
 */
const PAGE_CORRECTION_LEAD_MS = 4_000

function timers(self: Self) {
  const { bounds, nextPollAtMs, committedAtMs } = self.memory
  const commitWaitEndsMs = earliestOf(
    bounds === null
      ? []
      : uncommittedWrites(self).map(({ timestamp }) =>
          clockWhenEarliestIs(bounds, timestamp + 1, self.disk.driftPercentMax),
        ),
  )
  return {
    poll: nextPollAtMs,
    retransmit: earliestOf(forwardedReads(self).map(({ atMs }) => atMs + self.timings.retryMs)),
    'commit-wait': commitWaitEndsMs,
    'commit-wait-ending': commitWaitEndsMs === null ? null : commitWaitEndsMs - PAGE_CORRECTION_LEAD_MS,
    // These two are due at once. They follow whatever lets a request proceed, such as a commit or an abort.
    'write-ready': earliestOf(newWrites(self).map(({ request }) => request.atMs)),
    'read-ready': earliestOf(
      openReads(self).flatMap(read => (isDue(self, read) ? [Math.max(read.sinceMs, committedAtMs)] : [])),
    ),
  }
}

// Rules: when a correct node acts.

const rule = ruleBuilder<TrueTimeTypes>()

const unstartedRequests = (self: Self): Request[] =>
  self.memory.bounds === null ? [] : self.requests.filter(({ n }) => !(n in self.memory.started))

const nextWriteFor = (self: Self, event: NodeEvent<TrueTimeTypes>): NewWrite | undefined =>
  event.on === 'request' ? findNewWrite(self, event.request.n) : newWrites(self)[0]

const assignFrom = (sourceFor: (self: Self, write: NewWrite) => TimestampSource) =>
  rule({
    on: ['request', 'timer write-ready'],
    category: 'decision',
    when: (self, event) => nextWriteFor(self, event) !== undefined,
    act(self, event) {
      const write = nextWriteFor(self, event)
      return write === undefined ? [] : [{ kind: 'assign', request: write.request.n, source: sourceFor(self, write) }]
    },
  })

function commitWhen(isReady: (self: Self, write: Version) => boolean) {
  const commits = (self: Self): Action[] =>
    uncommittedWrites(self).flatMap(write =>
      isReady(self, write) ? [{ kind: 'commit', request: write.request.n }] : [],
    )
  return rule({
    on: ['request', 'timer commit-wait'],
    category: 'decision',
    when: self => commits(self).length > 0,
    act: commits,
  })
}

/** Returns a rule that answers each open read for which `choose` has a version. */
function answerReadsWith(choose: (self: Self, timestamp: Timestamp) => Version | undefined) {
  const answers = (self: Self): Action[] =>
    openReads(self).flatMap(read => {
      const version = choose(self, read.timestamp)
      return version === undefined ? [] : [answerWith(read, version)]
    })
  return rule({ on: ['timer read-ready'], category: 'decision', when: self => answers(self).length > 0, act: answers })
}

const rules = {
  poll: rule({ on: ['timer poll'], category: 'routine', act: () => [{ kind: 'poll' }] }),
  'send-time': rule({
    on: ['message time-request'],
    category: 'routine',
    act: (_self, { message }) => [{ kind: 'send-time', message: message.n }],
  }),
  synchronize: rule({
    on: ['message time-reply'],
    category: 'routine',
    act: (_self, { message }) => [{ kind: 'synchronize', message: message.n }],
  }),
  'read-clock': rule({
    on: ['request', 'message time-reply'],
    category: 'routine',
    when: self => unstartedRequests(self).length > 0,
    act: self => unstartedRequests(self).map(({ n }) => ({ kind: 'read-clock', request: n })),
  }),
  assign: assignFrom(rightSourceFor),
  commit: commitWhen(mustCommit),
  answer: answerReadsWith(readableVersion),
  'repeat-answer': rule({
    on: ['message read'],
    category: 'routine',
    when: (self, { message }) => !message.handled && earlierAnswerTo(self, message) !== undefined,
    act: (_self, { message }) => [{ kind: 'repeat-answer', message: message.n }],
  }),
  'relay-answer': rule({
    on: ['message read-reply'],
    category: 'handler',
    when: (self, { message }) =>
      forwardedReads(self).some(({ request }) => readIdOf(self, request) === message.body.readId),
    act: (_self, { message }) => [{ kind: 'relay-answer', message: message.n }],
  }),
  retransmit: rule({ on: ['timer retransmit'], category: 'routine', act: () => [{ kind: 'retransmit' }] }),
}

function mayIgnore(self: Self, event: NodeEvent<TrueTimeTypes>): boolean {
  const task = findTaskFor(self, event)
  if (task !== undefined) return !isDue(self, task)
  if (event.on === 'request') return !unstartedRequests(self).some(({ n }) => n === event.request.n)
  if (event.on === 'message') return event.message.handled || event.message.body.kind === 'time-reply'
  return event.on === 'start' || (event.name !== 'poll' && !tasksOf(self).some(other => isDue(self, other)))
}

/** A commit timestamp must be above every one used so far, and no less than `latest` was on arrival. */
function judgeTimestamp(self: Self, write: NewWrite, source: TimestampSource) {
  const timestamp = timestampFrom(self, write, source)
  const { latest } = write.interval
  const { lastUsed } = self.disk
  const safeSource = rightSourceFor(self, write)
  const values = { timestamp, latest, lastUsed, safeSource, safeTimestamp: timestampFrom(self, write, safeSource) }
  if (timestamp <= lastUsed) return unsafe('reusedTimestamp', values)
  return timestamp < latest ? unsafe('lowTimestamp', values) : null
}

function judgeAnswer(self: Self, timestamp: Timestamp, value: number) {
  const readable = readableVersion(self, timestamp)
  if (readable?.value === value) return null
  const details = answerDetails(self, timestamp, value)
  if (readable !== undefined) return unsafe('wrongVersion', details)
  return value === details.visible ? unsafe('uncommittedRead', details) : unsafe('skippedPendingWrite', details)
}

/** Returns the mistake in responding to `event` with `action`, given what the node knows, or null if there is none. */
function judge(self: Self, event: NodeEvent<TrueTimeTypes>, action: Action | 'nothing') {
  if (action === 'nothing') return mayIgnore(self, event) ? null : DELAY
  const task = findTask(self, action)
  switch (action.kind) {
    case 'assign':
      return task?.step === 'assign' ? judgeTimestamp(self, task, action.source) : NEEDLESS
    case 'commit':
      if (task?.step !== 'commit') return NEEDLESS
      return mayCommit(self, task) ? null : unsafe('earlyCommit', commitDetails(self, task))
    case 'answer-client':
    case 'answer-peer':
      return task?.step === 'answer' ? judgeAnswer(self, task.timestamp, action.value) : NEEDLESS
    default:
      return null
  }
}

export type Mistake = MistakeOf<typeof judge>

// Misconceptions: plausible but wrong changes to the rules.

/** Returns a rule that answers every read as it arrives, and so never waits for a commit. */
const answerAtOnceFrom = (versionsFor: (self: Self) => readonly Version[]) => ({
  ...answerReadsWith((self, timestamp) => versionAt(versionsFor(self), timestamp)),
  on: ['request', 'message read', 'timer read-ready'] as const,
})

const misconceptions: ProtocolDefinition<TrueTimeTypes>['misconceptions'] = {
  'no-wait': { replaces: { commit: commitWhen(() => true) }, violates: ['external-consistency'], heldBy: 'one' },
  middle: {
    replaces: {
      assign: assignFrom((self, write) =>
        timestampFrom(self, write, 'middle') > self.disk.lastUsed ? 'middle' : 'after-last',
      ),
    },
    violates: ['external-consistency'],
    heldBy: 'one',
  },
  'ignores-reads': { replaces: { assign: assignFrom(() => 'latest') }, violates: ['snapshot-read'], heldBy: 'one' },
  'skips-pending': {
    replaces: { answer: answerAtOnceFrom(self => self.disk.versions) },
    violates: ['snapshot-read'],
    heldBy: 'one',
  },
  'reads-uncommitted': {
    replaces: { answer: answerAtOnceFrom(versionsOf) },
    violates: ['no-stale-read'],
    heldBy: 'one',
  },
}

export const protocol: ProtocolDefinition<TrueTimeTypes, Mistake> = {
  messages: {
    'time-request': { family: 'ask', subject: ({ sentAtMs }) => String(sentAtMs) },
    'time-reply': { family: 'beat', subject: ({ sentAtMs }) => String(sentAtMs) },
    read: { family: 'order', subject: ({ readId }) => readId },
    'read-reply': { family: 'answer', subject: ({ readId }) => readId },
  },
  initialState,
  onDelivery() {},
  timers,
  actions,
  rules,
  judge,
  misconceptions,
}
