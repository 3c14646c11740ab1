// The network and the clients that look for mistakes in `quorum-store`. Left alone, all replicas agree within seconds,
// and an early reply does no harm. Here a value reaches no more replicas than its coordinator waits for, stale replicas
// answer first, and each client checks its own key at the stalest replica. Only quorum intersection then keeps a read
// up to date. One more client reads a key during a write to it, which only the write-back makes safe. Once
// a client has seen a value that a read quorum can still miss, the network keeps it so until that client reads again.
//
// In the cooperative setup a replica's student stores a value. The network treats an open card as a stored value, and
// asks further students only later. It delivers some surplus values once they are outdated, so that Keep can be right.

import { clockAt } from '../../sim/engine/clock.ts'
import type { AdversaryContext, AdversaryVerdict, ObservedCluster } from '../../sim/model/adversary.ts'
import type { StageClients } from '../../sim/model/stages.ts'
import { ADVERSARY_HOLD_MS_MAX } from '../../sim/model/limits.ts'
import { majorityOf } from '../../sim/model/types.ts'
import type { NodeId } from '../../sim/model/types.ts'
import type { ScriptContext, ScriptedRequest } from '../../sim/model/workload.ts'
import { handlesMessagesManually } from '../kit/defaults.ts'
import { delayBy, idleStudentNodes, leastBusyOf, observeNode, studentNodes } from '../kit/stages.ts'
import { activeRequests } from './protocol.ts'
import { copiesOf, localValue, openStores } from './replica.ts'
import { currentEpoch, hasManualReplicas, isNewerVersion, keyInEpoch, quorumSizes } from './state.ts'
import type { ActiveRequest, Key, Message, Operation, QuorumSizes, QuorumStoreTypes, Version } from './state.ts'
import { valueOfWrite } from './workload.ts'

type Cluster = ObservedCluster<QuorumStoreTypes>
type Arrival = AdversaryContext<QuorumStoreTypes>

/** Returns the running nodes whose replica of `key` is older than `version`. */
const nodesBehind = ({ nodes }: Cluster, key: Key, version: Version): NodeId[] =>
  nodes.flatMap(({ self, isUp }) => (isUp && isNewerVersion(version, localValue(self, key).version) ? self.id : []))

/**
 * Returns the version that a client's last reply contained, if a whole read quorum is still older. That never happens
 * among correct nodes.
 */
function missableVersion(cluster: Cluster, client: number, key: Key): Version | null {
  const last = cluster.clients[client]?.history.at(-1)
  if (!last?.reply || last.reply.kind === 'failed' || last.reply.key !== key) return null
  const { version } = last.reply
  return nodesBehind(cluster, key, version).length >= last.operation.readQuorum ? version : null
}

// The network

/** The delay of a message that completes a quorum. The coordinator has time to answer too early. */
const NEEDED_DELAY_MS = 10_000
/** In the challenge, the delay of every copy of a value after the second. */
const SLOW_COPY_DELAY_MS = 12_000
/** The delay of a message without which there is a quorum. */
const SURPLUS_DELAY_MS = { automatic: 15_000, manual: 20_000 }
/** How long a surplus value waits to be outdated. It is dropped just before the engine would deliver it anyway. */
const OUTDATED_WITHIN_MS = ADVERSARY_HOLD_MS_MAX - 2_000

/** The responses of up-to-date replicas are held until a request is this old, so that stale responses come first. */
const FRESH_RESPONSES_AFTER_MS = 11_000
/** The reverse. Most responses have arrived by then. */
const STALE_RESPONSES_AFTER_MS = 7_000

/** Returns the request that a node is coordinating under this operation id, or undefined if it has ended. */
const findRequest = (cluster: Cluster, node: NodeId, id: string): ActiveRequest | undefined =>
  activeRequests(observeNode(cluster, node).self).find(({ coordination }) => coordination.operationId === id)

const isBeingRead = ({ clients }: Cluster, key: Key): boolean =>
  clients.some(({ pending }) => pending?.operation.kind === 'read' && pending.operation.key === key)

/** Returns whether a client has been told of a version, and so would notice its absence. */
const isKnownToClients = ({ clients }: Cluster, [, writeId]: Version): boolean =>
  clients.some(({ history }) => history.some(({ reply }) => reply?.kind !== 'failed' && reply?.version[1] === writeId))

function delayStore(arrival: Arrival, store: Extract<Message, { kind: 'store' }>): AdversaryVerdict {
  const { from, to, cluster, stage } = arrival
  const isManual = hasManualReplicas(observeNode(cluster, to).self.timings)
  const hasCard = (node: NodeId): boolean =>
    isManual && copiesOf(observeNode(cluster, node).self, store).some(({ handled }) => !handled)
  if (hasCard(to)) return 'deliver'
  const active = findRequest(cluster, from, store.operationId)
  if (active === undefined || active.coordination.acks.length >= active.request.operation.writeQuorum)
    return isManual && arrival.heldMs < OUTDATED_WITHIN_MS ? 'hold' : 'drop'
  const { operation } = active.request
  const behind = nodesBehind(cluster, store.key, store.versionedValue.version).filter(node => !hasCard(node))
  const holderCount = cluster.nodes.filter(({ isUp }) => isUp).length - behind.length
  const missingCount = operation.writeQuorum - holderCount
  // A write stands still while the watcher reads its key, so that only a write-back can complete it.
  if (missingCount > 0 && operation.kind === 'write' && isBeingRead(cluster, store.key)) return 'drop'
  // The stalest replicas come last, so that they fall several versions behind.
  const versionAt = (node: NodeId): Version => localValue(observeNode(cluster, node).self, store.key).version
  const fresherCount = behind.filter(node => isNewerVersion(versionAt(node), versionAt(to))).length
  if (missingCount <= fresherCount) return delayBy(arrival, SURPLUS_DELAY_MS[isManual ? 'manual' : 'automatic'])
  if (stage === 'challenge') return delayBy(arrival, holderCount === 1 ? 0 : SLOW_COPY_DELAY_MS)
  return delayBy(arrival, missingCount > 1 ? 0 : NEEDED_DELAY_MS)
}

/**
 * A stale coordinator hears last of a value that a client expects, so that an early reply is wrong. Otherwise a reader
 * hears of the newest value first. It then finds an unfinished write, and need not write back a finished one.
 */
function delayResponse(arrival: Arrival, response: Extract<Message, { kind: 'query-response' }>): AdversaryVerdict {
  const { to, cluster, nowMs } = arrival
  const {
    key,
    operationId,
    versionedValue: { version },
  } = response
  const request = findRequest(cluster, to, operationId)?.request
  if (request === undefined) return 'deliver'
  const holdUntil = (ageMs: number): AdversaryVerdict =>
    clockAt(observeNode(cluster, to).clock, nowMs) - request.atMs < ageMs ? 'hold' : 'deliver'
  const isExpected = (other: Version): boolean =>
    isKnownToClients(cluster, other) && nodesBehind(cluster, key, other).includes(to)
  if (isExpected(version)) return holdUntil(FRESH_RESPONSES_AFTER_MS)
  const newer = cluster.nodes
    .map(({ self }) => localValue(self, key).version)
    .filter(other => isNewerVersion(other, version))
  const comesLast = request.operation.kind === 'read' && newer.length > 0 && !newer.some(isExpected)
  return comesLast ? holdUntil(STALE_RESPONSES_AFTER_MS) : 'deliver'
}

/** Makes replication lag, and orders the responses to a query. */
export function adversary(arrival: Arrival): AdversaryVerdict {
  const { body, to, cluster } = arrival
  if (body.kind === 'query' || body.kind === 'store-ack') return 'deliver'
  const { version } = body.versionedValue
  const isNews = nodesBehind(cluster, body.key, version).includes(to)
  const missable = cluster.clients.map((_, client) => missableVersion(cluster, client, body.key)).find(Boolean)
  // While a client can still notice a mistake, nothing that would hide it arrives, and nothing else is delayed.
  if (missable) return isNews && !isNewerVersion(missable, version) ? 'drop' : 'deliver'
  if (body.kind === 'query-response') return delayResponse(arrival, body)
  return isNews ? delayStore(arrival, body) : 'deliver'
}

// The clients

type Context = ScriptContext<QuorumStoreTypes>
type NextStep = ScriptedRequest<QuorumStoreTypes> | { decideAtMs: number }

const FIRST_REQUEST_MS = 1_000
const POLL_MS = 1_000
const WRITER_REST_MS = [4_000, 12_000] as const
/** A student who has had no client for this long gets the next write, then the spare writer, then any read. */
const IDLE_MS = { write: 4_000, spare: 9_000, read: 12_000 }
/** A lone student who has had no client for this long gets any request. */
const LONE_IDLE_MS = 18_000
/** Clients avoid a node with this many pending requests. A partitioned node would otherwise attract them all. */
const PENDING_MAX = 2

/** Each client has its own instant in a second, so that it sees where the others have just gone. */
const nextPollMs = ({ nowMs, client }: Context): number => nowMs - (nowMs % POLL_MS) + POLL_MS + 2 * client

/** Returns the node that will probably answer first: a bot, or else the student with the fewest cards. */
function quickestOf(context: Context, candidates: readonly NodeId[]): NodeId {
  const nodes = candidates.map(id => observeNode(context.cluster, id))
  const cardCounts = nodes.map(({ self, isUp, playedBy }) =>
    playedBy === 'bot' ? -1 : isUp ? self.requests.length + openStores(self).length : Infinity,
  )
  const fewest = Math.min(...cardCounts)
  return leastBusyOf(
    context,
    candidates.filter((_, index) => cardCounts[index] === fewest),
  )
}

/** Returns a request that reads the key of another operation, with the same quorums. */
const readAt = ({ nowMs }: Context, node: NodeId, { key, readQuorum, writeQuorum }: Operation): NextStep => ({
  atMs: nowMs,
  node,
  operation: { kind: 'read', key, readQuorum, writeQuorum },
})

/** A lone student gets these in turn, one at a time, and so can follow each to its end. */
type RequestKind = 'write' | 'read' | 'watched read'

/** Returns the nodes that take this kind of request now: all but a lone student who is busy or due for another kind. */
function nodesFor({ cluster, nodes, nowMs, level }: Context, kind: RequestKind): readonly NodeId[] {
  const [student, ...classmates] = studentNodes(cluster)
  if (student === undefined || classmates.length > 0 || level === 'L3') return nodes
  const [last] = cluster.clients
    .flatMap(({ history }) => history.findLast(({ node }) => node === student) ?? [])
    .toSorted((a, b) => b.endedMs - a.endedMs)
  const isAfterWrite = last?.operation.kind === 'write'
  const isAfterWatcher = last !== undefined && cluster.clients.at(-1)?.history.includes(last) === true
  const isNext = { write: isAfterWatcher, read: isAfterWrite, 'watched read': last !== undefined && !isAfterWrite }
  const isDue = isNext[kind] || nowMs - (last?.endedMs ?? 0) >= LONE_IDLE_MS
  const isFree = cluster.clients.every(({ pending }) => pending?.contacted !== student)
  return nodes.filter(id => id !== student || (isFree && isDue))
}

/** Returns a node with the oldest replica of `key`, a preferred one if possible, unless all such nodes are busy. */
function stalestNode(context: Context, kind: RequestKind, key: Key, isPreferred: (node: NodeId) => boolean): NodeId {
  const { cluster } = context
  const nodes = nodesFor(context, kind)
  const stalest = nodes.filter(id => {
    const { self, isUp } = observeNode(cluster, id)
    return (
      isUp &&
      self.requests.length < PENDING_MAX &&
      nodesBehind(cluster, key, localValue(self, key).version).length === 0
    )
  })
  return leastBusyOf(context, [stalest.filter(isPreferred), stalest].find(({ length }) => length > 0) ?? nodes)
}

/** Returns the student who has had no client for longest, if that is at least `idleMs`. Only in a class. */
const idleStudent = (context: Context, idleMs: number): NodeId | undefined =>
  context.level === 'L3' || studentNodes(context.cluster).length < 2 ? undefined : idleStudentNodes(context, idleMs)[0]

/** Returns a read at a node that can miss what the client has just seen, or null if there is none. */
function probeMistake(context: Context): NextStep | null {
  const { cluster, client, previous } = context
  const missable = previous && missableVersion(cluster, client, previous.operation.key)
  if (previous === null || missable === null) return null
  return readAt(
    context,
    quickestOf(context, nodesBehind(cluster, previous.operation.key, missable)),
    previous.operation,
  )
}

/** Returns the stalest replica, across a partition if there is one. Bots take the reads that would test nothing. */
function chooseReader(context: Context, lastNode: NodeId, key: Key): NodeId {
  const { cluster, nodes } = context
  const node = stalestNode(context, 'read', key, id => id !== lastNode && !context.reachableFrom(lastNode).includes(id))
  const isStale = cluster.nodes.some(({ self }) =>
    nodesBehind(cluster, key, localValue(self, key).version).includes(node),
  )
  return idleStudent(context, IDLE_MS.read) ?? (isStale ? node : quickestOf(context, nodes))
}

/**
 * Returns whether a node can reach a read quorum, but not every replica. It would then write back values that are
 * already safe on the replicas that it cannot see, and skipping that would teach that write-backs do not matter.
 */
function hasPartialView({ nodes, reachableFrom }: Context, node: NodeId, { readQuorum }: QuorumSizes): boolean {
  const count = reachableFrom(node).length + 1
  return count >= readQuorum && count < nodes.length
}

/** Returns the next write of the client's key. In the cooperative setup some share a key, so that values overtake. */
function nextWrite(context: Context): Operation {
  const { client, n, timings, nodes } = context
  const key = keyInEpoch(currentEpoch(timings), hasManualReplicas(timings) ? client % majorityOf(nodes.length) : client)
  return { kind: 'write', key, value: valueOfWrite(client, n), ...quorumSizes(timings) }
}

/** A writer writes its own key, reads it twice, and rests. For an idle student it skips one read and the rest. */
function writer(context: Context): NextStep {
  const { client, cluster, n, nowMs, previous, history, nodes } = context
  const operation = nextWrite(context)
  const { key } = operation
  if (previous === null) {
    // In the cooperative setup a write has no card at first, so one client opens with a read.
    const isRead = client === 1 && hasManualReplicas(context.timings)
    const first: Operation = isRead ? { kind: 'read', key, ...quorumSizes(context.timings) } : operation
    return { atMs: FIRST_REQUEST_MS, node: nodes[client] ?? 'A', operation: first }
  }
  // The writer's next request would repair what the watcher is about to find.
  if (nowMs === previous.endedMs || isBeingRead(cluster, key)) return { decideAtMs: nextPollMs(context) }
  const idle = idleStudent(context, IDLE_MS.write)
  const isReadDue = history.slice(idle === undefined ? -2 : -1).some(request => request.operation.kind === 'write')
  if (isReadDue) {
    const node = chooseReader(context, previous.node, key)
    const writesInstead = context.stage !== 'challenge' && hasPartialView(context, node, operation)
    return writesInstead ? { atMs: nowMs, node, operation } : readAt(context, node, operation)
  }
  if (idle !== undefined) return { atMs: nowMs, node: idle, operation }
  const restMs = context.rng.between('rest', String(n), ...WRITER_REST_MS)
  if (nowMs < previous.endedMs + restMs) return { decideAtMs: nextPollMs(context) }
  // A version that is chosen too early repeats the last counter. The coordinator's name breaks the tie.
  const wouldLoseTie = (node: NodeId): boolean => previous.reply?.kind === 'value' && node < previous.reply.version[1]
  return { atMs: nowMs, node: stalestNode(context, 'write', key, wouldLoseTie), operation }
}

/** The spare writer serves a student for whom the others have no time, as when a partition holds them up. */
function spareWriter(context: Context): NextStep {
  const node = idleStudent(context, IDLE_MS.spare)
  return node === undefined
    ? { decideAtMs: nextPollMs(context) }
    : { atMs: context.nowMs, node, operation: nextWrite(context) }
}

/** The minority writer contacts a node that is cut off from a quorum, whose student then sees the write stall. */
function minorityWriter(context: Context): NextStep {
  const { cluster, nodes, nowMs, reachableFrom } = context
  const operation = nextWrite(context)
  const cutOff = nodes.filter(
    id => observeNode(cluster, id).isUp && reachableFrom(id).length + 1 < operation.writeQuorum,
  )
  return cutOff.length === 0
    ? { decideAtMs: nextPollMs(context) }
    : { atMs: nowMs, node: leastBusyOf(context, cutOff), operation }
}

/** The watcher reads a key whose write has just entered its store phase. It visits the students in turn. */
function watcher(context: Context): NextStep {
  const { history, cluster, nodes } = context
  const students = studentNodes(cluster)
  const visitCount = (id: NodeId): number => history.filter(({ node }) => node === id).length
  const fewestVisits = Math.min(...students.map(visitCount))
  const reader = leastBusyOf(
    context,
    students.length > 0 ? students.filter(id => visitCount(id) === fewestVisits) : nodes,
  )
  if (!observeNode(cluster, reader).isUp || !nodesFor(context, 'watched read').includes(reader))
    return { decideAtMs: nextPollMs(context) }
  // If possible, a read quorum should miss the value even when the reader has begun to write it back.
  const write = cluster.nodes
    .flatMap(({ self }) => activeRequests(self))
    .find(
      ({ request: { operation }, coordination: { valueToStore, acks } }) =>
        operation.kind === 'write' &&
        valueToStore !== null &&
        !acks.includes(reader) &&
        nodesBehind(cluster, operation.key, valueToStore.version).length >=
          Math.min(operation.readQuorum + 1, nodes.length - 1),
    )
  if (write === undefined) return { decideAtMs: nextPollMs(context) }
  // The students on a partition's large side are all needed for the write, and get no write-back on top of it.
  const { operation } = write.request
  const isBusySide = hasManualReplicas(context.timings) && hasPartialView(context, reader, operation)
  return isBusySide ? { decideAtMs: nextPollMs(context) } : readAt(context, reader, operation)
}

/** Returns a script in which the last clients have these roles, counted from the end, and the others are writers. */
const writersAnd =
  (...roles: ((context: Context) => NextStep)[]) =>
  (context: Context): NextStep =>
    probeMistake(context) ?? (roles[context.cluster.clients.length - 1 - context.client] ?? writer)(context)

/** One writer for each node, or fewer if students handle the messages themselves. */
export const writers: StageClients<QuorumStoreTypes> = {
  clientCount: (nodes, level) => (handlesMessagesManually(level) ? Math.max(2, nodes - 3) : nodes),
  script: writersAnd(),
}

/** The clients of the stages with cards. They wait long enough for a beginner who has other cards to answer first. */
export const writersAndWatcher: StageClients<QuorumStoreTypes> = {
  clientCount: (nodes, level) => writers.clientCount(nodes, level) + 2,
  script: writersAnd(watcher, spareWriter),
  deadlineMs: 60_000,
}

/** A request that needs several students takes longer and makes more cards, so one writer waits for a partition. */
export const cooperativeClients: StageClients<QuorumStoreTypes> = {
  ...writersAndWatcher,
  script: writersAnd(watcher, spareWriter, minorityWriter),
  deadlineMs: 90_000,
}
