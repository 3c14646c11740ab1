// What a node can tell from its state: its interval, its versions, and the writes and reads that await it.

import type { ClockMs, InboxMessage, NodeEvent } from '../../sim/model/types.ts'
import { isMessage } from '../kit/protocol.ts'
import { advance, isAfter, middleOf, toInterval } from './clock.ts'
import type { Bounds, Interval, Timestamp } from './clock.ts'
import { keyOf } from './state.ts'
import type { Action, Message, Progress, Request, Self, TimestampSource, TrueTimeTypes, Version } from './state.ts'

export const boundsNow = ({ disk, memory: { bounds }, clockMs }: Self): Bounds | null =>
  bounds && advance(bounds, clockMs, disk.driftPercentMax)

/** `TT.now()`. Null if the node has no bounds on true time. */
export function intervalNow(self: Self): Interval | null {
  const bounds = boundsNow(self)
  return bounds && toInterval(bounds)
}

export interface StartedRequest extends Progress {
  request: Request
}

/** Returns the pending requests for which the node has read its clock, oldest first. */
function startedRequests({ requests, memory }: Self): StartedRequest[] {
  const started: StartedRequest[] = []
  for (const request of requests) {
    const progress = memory.started[request.n]
    if (progress !== undefined) started.push({ request, ...progress })
  }
  return started
}

// Writes

/** A write that needs a commit timestamp. `interval` is the one of its arrival. */
export interface NewWrite {
  step: 'assign'
  request: Request
  value: number
  interval: Interval
}

/** A write that has its timestamp, and is in commit wait. */
export interface UncommittedWrite extends Version {
  step: 'commit'
  request: Request
}

function writesOf(self: Self): (NewWrite | UncommittedWrite)[] {
  const writes: (NewWrite | UncommittedWrite)[] = []
  for (const { request, timestamp, interval } of startedRequests(self)) {
    if (request.operation.kind !== 'write') continue
    const { value } = request.operation
    writes.push(
      timestamp === null ? { step: 'assign', request, value, interval } : { step: 'commit', request, value, timestamp },
    )
  }
  return writes
}

export const newWrites = (self: Self): NewWrite[] => writesOf(self).filter(write => write.step === 'assign')

export const uncommittedWrites = (self: Self): UncommittedWrite[] =>
  writesOf(self).filter(write => write.step === 'commit')

export const findNewWrite = (self: Self, requestNumber: number): NewWrite | undefined =>
  newWrites(self).find(({ request }) => request.n === requestNumber)

export const findUncommittedWrite = (self: Self, requestNumber: number): UncommittedWrite | undefined =>
  uncommittedWrites(self).find(({ request }) => request.n === requestNumber)

export const timestampFrom = ({ disk }: Self, { interval }: NewWrite, source: TimestampSource): Timestamp =>
  ({ middle: middleOf(interval), latest: interval.latest, 'after-last': disk.lastUsed + 1 })[source]

export const rightSourceFor = ({ disk }: Self, { interval }: NewWrite): TimestampSource =>
  interval.latest > disk.lastUsed ? 'latest' : 'after-last'

export function mayCommit(self: Self, { timestamp }: Version): boolean {
  const bounds = boundsNow(self)
  return bounds !== null && isAfter(bounds, timestamp)
}

/**
 * Returns whether commit wait is over even in the whole seconds that a student sees. That is up to a second after
 * `mayCommit`, and in that second both committing and waiting are right.
 */
export const mustCommit = (self: Self, { timestamp }: Version): boolean =>
  (intervalNow(self)?.earliest ?? -Infinity) > timestamp

// Versions

export interface KnownVersion extends Version {
  isCommitted: boolean
}

export const byTimestamp = (a: Version, b: Version): number => a.timestamp - b.timestamp

/** Returns the committed and the uncommitted versions of the node's key, in timestamp order. */
export const versionsOf = (self: Self): KnownVersion[] =>
  [
    ...self.disk.versions.map(version => ({ ...version, isCommitted: true })),
    ...uncommittedWrites(self).map(({ value, timestamp }) => ({ value, timestamp, isCommitted: false })),
  ].toSorted(byTimestamp)

/** Returns the newest version at or before a timestamp, or the oldest if the timestamp precedes them all. */
export const versionAt = <V extends Version>(versions: readonly V[], timestamp: Timestamp): V | undefined =>
  versions.findLast(version => version.timestamp <= timestamp) ?? versions[0]

/** Returns whether a read should have returned `write`, or something newer, in place of its version. */
export const hasMissed = (read: { timestamp: Timestamp; version: Version }, write: Version): boolean =>
  read.version.timestamp < write.timestamp && write.timestamp <= read.timestamp

// Reads

/** A read of the node's own key that awaits an answer. `event` is the client's request or the other node's message. */
export interface OpenRead {
  step: 'answer'
  event: Extract<NodeEvent<TrueTimeTypes>, { on: 'request' | 'message' }>
  timestamp: Timestamp
  sinceMs: ClockMs
}

export type ReadMessage = InboxMessage<Extract<Message, { kind: 'read' }>>

export const readIdOf = (self: Self, request: Request): string => `${self.id}${request.n}`

export const earlierAnswerTo = ({ memory }: Self, { body }: ReadMessage): Version | undefined =>
  memory.answers.find(({ readId }) => readId === body.readId)?.version

/** Returns the reads that await the node as the owner. Of a message's duplicates, only the first counts. */
export function openReads(self: Self): OpenRead[] {
  const own = startedRequests(self).flatMap(({ request, timestamp, atMs }): OpenRead[] =>
    request.operation.kind !== 'write' && request.operation.key === keyOf(self.id) && timestamp !== null
      ? [{ step: 'answer', event: { on: 'request', request }, timestamp, sinceMs: atMs }]
      : [],
  )
  const forwarded = self.inbox
    .filter(message => isMessage(message, 'read'))
    .filter(message => !message.handled && earlierAnswerTo(self, message) === undefined)
    .filter((message, index, all) => all.findIndex(({ body }) => body.readId === message.body.readId) === index)
    .map((message): OpenRead => ({
      step: 'answer',
      event: { on: 'message', message },
      timestamp: message.body.timestamp,
      sinceMs: message.atMs,
    }))
  return [...own, ...forwarded]
}

/** Returns the version that a read must return, or undefined while that version is uncommitted. */
export function readableVersion(self: Self, timestamp: Timestamp): Version | undefined {
  const version = versionAt(versionsOf(self), timestamp)
  return version?.isCommitted === true ? version : undefined
}

export const answerWith = ({ event }: OpenRead, { value }: Version): Action =>
  event.on === 'request'
    ? { kind: 'answer-client', request: event.request.n, value }
    : { kind: 'answer-peer', message: event.message.n, value }

/** Returns the reads that the node has sent to another owner, and that await its answer. */
export const forwardedReads = (self: Self): StartedRequest[] =>
  startedRequests(self).filter(({ request }) => request.operation.key !== keyOf(self.id))

// Decisions

/** Something that the owner of a key must decide. */
export type Task = NewWrite | UncommittedWrite | OpenRead

export const tasksOf = (self: Self): Task[] => [...openReads(self), ...writesOf(self)]

export const eventOf = (task: Task): OpenRead['event'] =>
  task.step === 'answer' ? task.event : { on: 'request', request: task.request }

/** Returns the task about the request or the message with this number, or about a duplicate of that message. */
export function findTask(self: Self, about: { kind?: string; request?: number; message?: number }): Task | undefined {
  const message = self.inbox.find(({ n }) => n === about.message)
  return tasksOf(self).find(task => {
    const event = eventOf(task)
    if (event.on === 'request') return event.request.n === about.request
    return (
      isMessage(message, 'read') &&
      isMessage(event.message, 'read') &&
      message.body.readId === event.message.body.readId
    )
  })
}

export function findTaskFor(self: Self, event: NodeEvent<TrueTimeTypes>): Task | undefined {
  if (event.on === 'request') return findTask(self, { request: event.request.n })
  return event.on === 'message' ? findTask(self, { message: event.message.n }) : undefined
}

/**
 * Returns whether it would be wrong to let the task wait. A read may also wait for an earlier write to get its
 * timestamp, although answering first is just as safe.
 */
export function isDue(self: Self, task: Task): boolean {
  if (task.step !== 'answer') return task.step === 'assign' || mustCommit(self, task)
  const isBehindWrite = newWrites(self).some(({ request }) => request.atMs < task.sinceMs)
  return !isBehindWrite && readableVersion(self, task.timestamp) !== undefined
}
