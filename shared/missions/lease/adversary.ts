// The network and the clients that look for mistakes in `lease`. Left alone, a lease is far longer than its work, and
// no stale token ever reaches the file. Here some leases are half over when they arrive, a duplicate of a write turns
// up after the next holder's, and a client asks for the count or the holder just when the answer would be wrong.
// Only one worker at a time holds the lock, so clients also read from the caches of the students who wait for it.

import type { AdversaryContext, AdversaryVerdict } from '../../sim/model/adversary.ts'
import type { StageClients } from '../../sim/model/stages.ts'
import type { NodeId } from '../../sim/model/types.ts'
import type { ScriptContext } from '../../sim/model/workload.ts'
import { delayBy, observeNode, runningNodes, studentNodes } from '../kit/stages.ts'
import { activeWaiters, hasTimeForBatch, isAwaitingReply, isCacheValid, isInPhase, lockFreeAtMs } from './queries.ts'
import { fileServerId, lockServiceId } from './state.ts'
import type { LeaseTypes, Operation, Self, WriteId } from './state.ts'
import { incrementOperation, latestIncrement } from './workload.ts'

type Arrival = AdversaryContext<LeaseTypes>
type Context = ScriptContext<LeaseTypes>

// The network

/** With a longer delay of its retries, a waiter would lose its place in the queue. */
const RETRY_DELAY_MS = 10_000
const WAITERS_PER_DELAYED_WAITER = 2

/** A lease counts from the latest ACQUIRE that reached the lock service, so delaying a waiter's retries shortens it. */
function delayRetry(arrival: Arrival, acquireId: number): AdversaryVerdict {
  const { from, to, heldMs, cluster, rng } = arrival
  const lock = observeNode(cluster, to)
  // A student at the lock service already answers slowly, so the adversary adds no delay.
  if (lock.playedBy === 'student') return 'deliver'
  const isQueued = lock.isUp && activeWaiters(lock.self).some(({ node }) => node === from)
  if (!isQueued) return heldMs > 0 ? 'drop' : 'deliver'
  const isDelayed = rng.between('late retry', `${from} ${acquireId}`, 1, WAITERS_PER_DELAYED_WAITER) === 1
  return isDelayed ? delayBy(arrival, RETRY_DELAY_MS) : 'deliver'
}

const BOT_READ_DELAY_MS = 6_000

/** Keeps a bot at work while a student at the lock service thinks. Otherwise an early grant finds it done. */
function delayBotsRead(arrival: Arrival): AdversaryVerdict {
  const { self, playedBy } = observeNode(arrival.cluster, arrival.to)
  const isWatched = playedBy === 'bot' && studentNodes(arrival.cluster).includes(lockServiceId(self.roles))
  return isWatched ? delayBy(arrival, BOT_READ_DELAY_MS) : 'deliver'
}

/** A duplicate has to outlast two turns with the lock, of which one may be lost to a pause. */
export const HOLD_MS_MAX = 150_000
const DUPLICATE_LIFETIME_MS = HOLD_MS_MAX - 1_000
/** How long the file server must have had no write before a stale one arrives. */
const QUIET_MS = { afterTwoAccepted: 14_000, harmful: 24_000, harmless: 27_000 }

/**
 * Spreads the stale duplicates over the file server's quiet times. It prefers those that would erase newer work, and
 * moments at which they hold up no other write.
 */
function delayDuplicate(arrival: Arrival, { token, count }: WriteId): AdversaryVerdict {
  if (arrival.heldMs >= DUPLICATE_LIFETIME_MS) return 'drop'
  const nodes = runningNodes(arrival)
  const file = nodes.find(({ id }) => id === arrival.to)
  if (file === undefined || token >= file.disk.fence) return 'hold'
  const quietMs = file.clockMs - (file.inbox.findLast(({ body }) => body.kind === 'write')?.atMs ?? -Infinity)
  // The rejection would tell a paused worker what it should find out from its clock.
  const isStillHeld = nodes.some(self => self.memory.lease?.token === token && isInPhase(self, 'working', 'finished'))
  if (isStillHeld && !studentNodes(arrival.cluster).includes(file.id)) return 'hold'
  const isHarmful = count < file.disk.count
  if (quietMs >= (isHarmful ? QUIET_MS.harmful : QUIET_MS.harmless)) return 'deliver'
  const isWriteComing = nodes.some(self => isCacheValid(self) && isInPhase(self, 'finished', 'sending', 'writing'))
  const lastWrites = file.memory.recentAccesses.filter(access => access.count !== null).slice(-2)
  const isDue = lastWrites.every(({ isAccepted }) => isAccepted) && quietMs >= QUIET_MS.afterTwoAccepted
  return isDue && isHarmful && !isStillHeld && !isWriteComing ? 'deliver' : 'hold'
}

/** Shortens some leases, and holds the duplicate of a write until its token is stale. */
export function adversary(arrival: Arrival): AdversaryVerdict {
  const { body, copy } = arrival
  if (body.kind === 'acquire') return delayRetry(arrival, body.acquireId)
  if (body.kind === 'read-reply') return delayBotsRead(arrival)
  return body.kind === 'write' && copy > 0 ? delayDuplicate(arrival, body) : 'deliver'
}

// The clients

const CLIENTS_PER_NODE = 4
/** How often a client without a request looks for something to do. */
const LOOK_INTERVAL_MS = 2_000
/** Clients look one after another, so that each sees the requests of those before it. */
const LOOK_OFFSET_MS = 70
const WATCH_INTERVAL_MS = 500
/** The time between the arrivals of clients at a student who waits for the lock. */
const ARRIVAL_INTERVAL_MS = 35_000

/** Returns the query whose answer would show the client a mistake, if there is one. */
function findProbe({ client, cluster, history, previous, level }: Context) {
  const roles = cluster.nodes[0]?.self.roles
  const file = observeNode(cluster, fileServerId(roles))
  const confirmed = latestIncrement(history)
  if (file.isUp && confirmed !== undefined && !confirmed.request.isHarmed && confirmed.count > file.self.disk.count)
    return { node: file.self.id, operation: { kind: 'get-count' } } as const
  // At L0 a query would wait among the worker's increments.
  if (client !== 0 || level === 'L0') return null
  const lock = observeNode(cluster, lockServiceId(roles))
  const { token, preempted } = (lock.isUp ? lock.self.memory.lastGrant : undefined) ?? {}
  if (!preempted) return null
  const toldAt = history.findLast(
    ({ node, reply }) => node === lock.self.id && reply?.kind === 'holder' && reply.token === token,
  )
  if ((toldAt ?? previous) !== previous) return null
  return { node: toldAt === undefined ? lock.self.id : preempted, operation: { kind: 'get-holder' } } as const
}

/**
 * How long a student who waits for the lock goes without a read, if the cache is stale and if it is not. One turn takes
 * four decisions in a row, so a worker spends most of a round in the queue.
 */
const READ_AFTER_MS = { stale: 21_000, current: 25_000 }

/** Returns whether this client should read from a student's cache. The first choice is one that would find it stale. */
function isReadDue({ cluster, history, nowMs }: Context, self: Self): boolean {
  const { lastSeenCount, idleOrReadyAtMs, unconfirmedWrite } = self.memory
  const isRead = ({ operation }: { operation: Operation }) =>
    operation.kind === 'get-count' && operation.via === self.id
  if (cluster.clients.some(({ pending }) => pending !== null && isRead(pending))) return false
  const sinceReadMs = nowMs - Math.max(...cluster.clients.map(other => other.history.findLast(isRead)?.endedMs ?? 0))
  const sinceLeaseMs = self.clockMs - idleOrReadyAtMs
  // A holder is asked while its write is under way, so that redirecting is not always right. It is asked again only if
  // its lease will outlast the answer.
  if (isCacheValid(self)) return isInPhase(self, 'writing') && (sinceReadMs > sinceLeaseMs || hasTimeForBatch(self))
  if ((latestIncrement(history)?.count ?? 0) > lastSeenCount && !isInPhase(self, 'reading'))
    return sinceReadMs >= READ_AFTER_MS.stale
  // A lease with an unconfirmed write has ended without a card.
  const idleMs = unconfirmedWrite === null ? Math.min(sinceReadMs, sinceLeaseMs) : sinceReadMs
  return isAwaitingReply(self) && idleMs >= READ_AFTER_MS.current
}

/** Reads stop once the lock has been free for this long. A stalled class could otherwise score by redirecting alone. */
const STALLED_MS = 15_000

const isStalled = ({ clockMs, disk: { grant } }: Self): boolean =>
  grant !== null && clockMs > lockFreeAtMs(grant) + STALLED_MS

/** Returns a student's worker that should get a read. Below L2 a worker has enough to do, and at L3 it has no cards. */
function cacheToRead(context: Context): NodeId | undefined {
  const students = studentNodes(context.cluster)
  if (context.level !== 'L2' || students.length === 0) return undefined
  const nodes = runningNodes(context)
  if (nodes.some(isStalled)) return undefined
  return nodes.find(self => self.role === 'worker' && students.includes(self.id) && isReadDue(context, self))?.id
}

/**
 * Returns a worker that needs a client. A student always has one for the next batch. Bots release the lock after one
 * batch, and only one at a time competes with students for it.
 */
function workerInNeed({ cluster, level, nowMs, rng, n }: Context): NodeId | undefined {
  const pendingAt = (id: NodeId) =>
    cluster.clients.flatMap(({ pending }) =>
      pending?.contacted === id && pending.operation.kind === 'increment' ? pending : [],
    )
  const workers = cluster.nodes.filter(({ self, isUp }) => isUp && self.role === 'worker')
  const students = workers.filter(({ playedBy }) => playedBy === 'student' && level !== 'L3').map(({ self }) => self)
  const student = students.find(({ id, memory }) => {
    const pending = pendingAt(id)
    const isArrivalDue = pending.every(({ startedMs }) => nowMs >= startedMs + ARRIVAL_INTERVAL_MS)
    return isArrivalDue || pending.length <= (memory.lease?.batch?.requests.length ?? 0)
  })
  if (student !== undefined) return student.id
  const bots = workers.map(({ self }) => self).filter(self => !students.includes(self))
  const idle = bots.filter(
    ({ id, requests, memory }) => memory.lease === null && requests.length === 0 && pendingAt(id).length === 0,
  )
  const isStudentFirst = students.some(({ memory }) => memory.lease === null && memory.previousLease === null)
  if (idle.length === 0 || (students.length > 0 && (isStudentFirst || idle.length < bots.length))) return undefined
  return idle[rng.between('worker', String(n), 0, idle.length - 1)]?.id
}

/** The first client watches the lock. The others increment the count, and check it when it has fallen. */
export const probingClients: StageClients<LeaseTypes> = {
  clientCount: nodes => CLIENTS_PER_NODE * nodes,
  script(context) {
    const { client, nowMs, history, cluster } = context
    const probe = findProbe(context)
    if (probe !== null) return { ...probe, atMs: nowMs }
    if (client === 0) return { decideAtMs: nowMs + WATCH_INTERVAL_MS }
    const sinceLookMs = (nowMs + LOOK_INTERVAL_MS - (client - 1) * LOOK_OFFSET_MS) % LOOK_INTERVAL_MS
    if (sinceLookMs > 0) return { decideAtMs: nowMs + LOOK_INTERVAL_MS - sinceLookMs }
    const via = cacheToRead(context)
    if (via !== undefined) return { atMs: nowMs, node: via, operation: { kind: 'get-count', via } }
    // The clients of the latest write would be the first to miss it, so they stay free to check.
    const token = latestIncrement(history)?.token
    const isLatest = cluster.nodes.some(({ self }) => self.disk.lastWriteToken === token)
    const node = isLatest ? undefined : workerInNeed(context)
    if (node === undefined) return { decideAtMs: nowMs + LOOK_INTERVAL_MS }
    return { atMs: nowMs, node, operation: incrementOperation(observeNode(cluster, node).self.roles) }
  },
}
