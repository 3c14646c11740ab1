// The network and the clients that look for mistakes in `lease`. Left alone, a lease is far longer than its work, and
// no stale token ever reaches the file. Here some leases are half over when they arrive, a duplicate of a write turns
// up after the next holder's, and a client asks for the count or the holder just when the answer would be wrong.

import type { AdversaryContext, AdversaryVerdict } from '../../sim/model/adversary.ts'
import type { StageClients } from '../../sim/model/stages.ts'
import type { NodeId } from '../../sim/model/types.ts'
import type { ScriptContext } from '../../sim/model/workload.ts'
import { delayBy, observeNode } from '../kit/stages.ts'
import { activeWaiters } from './queries.ts'
import { fileServerId, lockServiceId } from './state.ts'
import type { LeaseTypes } from './state.ts'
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

/** Shortens some leases, and holds the duplicate of a write until it would erase a later holder's work. */
export function adversary(arrival: Arrival): AdversaryVerdict {
  const { body, to, copy, cluster } = arrival
  if (body.kind === 'acquire') return delayRetry(arrival, body.acquireId)
  if (body.kind !== 'write' || copy === 0) return 'deliver'
  return observeNode(cluster, to).self.disk.lastWriteToken > body.token ? 'deliver' : 'hold'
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
  if (file.isUp && confirmed?.request === previous && confirmed.count > file.self.disk.count)
    return { node: file.self.id, operation: { kind: 'get-count' } } as const
  // At L0 a query would wait among the worker's increments.
  if (client !== 0 || level === 'L0') return null
  const lock = observeNode(cluster, lockServiceId(roles))
  const { token, preempted } = (lock.isUp ? lock.self.memory.recentGrants.at(-1) : undefined) ?? {}
  if (!preempted) return null
  const toldAt = history.findLast(
    ({ node, reply }) => node === lock.self.id && reply?.kind === 'holder' && reply.token === token,
  )
  if ((toldAt ?? previous) !== previous) return null
  return { node: toldAt === undefined ? lock.self.id : preempted.node, operation: { kind: 'get-holder' } } as const
}

/**
 * Returns a worker that needs a client. A student always has one for the next batch. Bots release the lock after one
 * batch, and only one at a time competes with students for it.
 */
function workerInNeed({ cluster, level, nowMs, rng, n }: Context): NodeId | undefined {
  const pendingAt = (id: NodeId) => cluster.clients.flatMap(({ pending }) => (pending?.contacted === id ? pending : []))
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
    const { client, nowMs, previous, cluster } = context
    const firstLookMs = Math.max(0, client - 1) * LOOK_OFFSET_MS
    if (nowMs < firstLookMs) return { decideAtMs: firstLookMs }
    const probe = findProbe(context)
    if (probe !== null) return { ...probe, atMs: nowMs }
    if (client === 0) return { decideAtMs: nowMs + WATCH_INTERVAL_MS }
    // The client whose increment is the latest would be the first to miss it, so it stays free to check.
    const reply = previous?.reply
    const isLatest = reply?.kind === 'incremented' && cluster.nodes.every(({ self }) => self.disk.count <= reply.count)
    const node = isLatest ? undefined : workerInNeed(context)
    if (node === undefined) return { decideAtMs: nowMs + LOOK_INTERVAL_MS }
    return { atMs: nowMs, node, operation: incrementOperation(observeNode(cluster, node).self.roles) }
  },
}
