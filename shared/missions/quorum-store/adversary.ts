// The network and the clients that look for mistakes in `quorum-store`. Left alone, all replicas agree within seconds,
// and an early reply does no harm. Here a value reaches no more replicas than its coordinator waits for, stale replicas
// answer first, and each client checks its own key at the stalest replica. Only quorum intersection then keeps a read
// up to date. One more client reads a key twice during a write to it, which only the write-back makes safe.

import { clockAt } from '../../sim/engine/clock.ts'
import type { AdversaryContext, AdversaryVerdict, ObservedCluster } from '../../sim/model/adversary.ts'
import type { StageClients } from '../../sim/model/stages.ts'
import type { NodeId } from '../../sim/model/types.ts'
import type { ScriptContext, ScriptedRequest } from '../../sim/model/workload.ts'
import { handlesMessagesManually } from '../kit/defaults.ts'
import { delayBy, leastBusyOf, observeNode, studentNodes } from '../kit/stages.ts'
import { activeRequests, localValue } from './protocol.ts'
import { currentEpoch, isNewerVersion, keyInEpoch, quorumSizes } from './state.ts'
import type { Key, Message, Operation, QuorumSizes, QuorumStoreTypes, Request, Version } from './state.ts'
import { valueOfWrite } from './workload.ts'

type Cluster = ObservedCluster<QuorumStoreTypes>
type Arrival = AdversaryContext<QuorumStoreTypes>

/** Returns the running nodes whose replica of `key` is older than `version`. */
const nodesBehind = ({ nodes }: Cluster, key: Key, version: Version): NodeId[] =>
  nodes.flatMap(({ self, isUp }) => (isUp && isNewerVersion(version, localValue(self, key).version) ? self.id : []))

// The network

/** The delay of a message that completes a quorum. The coordinator has time to answer too early. */
const NEEDED_DELAY_MS = 8_000
/** In the challenge, the delay of every copy of a value after the second. */
const SLOW_COPY_DELAY_MS = 12_000
/** The delay of a message without which there is a quorum. */
const SURPLUS_DELAY_MS = 15_000

/** The responses of up-to-date replicas are held until a request is this old, so that stale responses come first. */
const FRESH_RESPONSES_AFTER_MS = 9_000

/** Returns the request that a node is coordinating under this operation id, or undefined if it has ended. */
const findRequest = (cluster: Cluster, node: NodeId, id: string): Request | undefined =>
  activeRequests(observeNode(cluster, node).self).find(({ coordination }) => coordination.operationId === id)?.request

const isBeingRead = ({ clients }: Cluster, key: Key): boolean =>
  clients.some(({ pending }) => pending?.operation.kind === 'read' && pending.operation.key === key)

/** Returns whether a client has been told of a version, and so would notice its absence. */
const isKnownToClients = ({ clients }: Cluster, [, writeId]: Version): boolean =>
  clients.some(({ history }) => history.some(({ reply }) => reply?.kind !== 'failed' && reply?.version[1] === writeId))

function delayStore(arrival: Arrival, store: Extract<Message, { kind: 'store' }>): AdversaryVerdict {
  const { from, to, cluster, stage } = arrival
  const behind = nodesBehind(cluster, store.key, store.versionedValue.version)
  if (!behind.includes(to)) return 'deliver'
  const operation = findRequest(cluster, from, store.operationId)?.operation
  if (operation === undefined) return 'drop'
  const holderCount = cluster.nodes.filter(({ isUp }) => isUp).length - behind.length
  const missingCount = operation.writeQuorum - holderCount
  // The stalest replicas come last, so that they fall several versions behind.
  const versionAt = (node: NodeId): Version => localValue(observeNode(cluster, node).self, store.key).version
  const fresherCount = behind.filter(node => isNewerVersion(versionAt(node), versionAt(to))).length
  if (missingCount <= fresherCount) return delayBy(arrival, SURPLUS_DELAY_MS)
  if (stage === 'challenge') return delayBy(arrival, holderCount === 1 ? 0 : SLOW_COPY_DELAY_MS)
  if (missingCount > 1) return 'deliver'
  const isWatched = operation.kind === 'write' && isBeingRead(cluster, store.key)
  return delayBy(arrival, isWatched ? SURPLUS_DELAY_MS : NEEDED_DELAY_MS)
}

/** Makes replication lag, and lets stale replicas answer first. */
export function adversary(arrival: Arrival): AdversaryVerdict {
  const { body, to, cluster } = arrival
  if (body.kind === 'store') return delayStore(arrival, body)
  if (body.kind !== 'query-response') return 'deliver'
  const { version } = body.versionedValue
  const staleCount = nodesBehind(cluster, body.key, version).length
  const request = findRequest(cluster, to, body.operationId)
  if (staleCount === 0 || request === undefined || !isKnownToClients(cluster, version)) return 'deliver'
  if (staleCount >= request.operation.readQuorum) return delayBy(arrival, SURPLUS_DELAY_MS)
  const ageMs = clockAt(observeNode(cluster, to).clock, arrival.nowMs) - request.atMs
  return ageMs < FRESH_RESPONSES_AFTER_MS ? 'hold' : 'deliver'
}

// The clients

type Context = ScriptContext<QuorumStoreTypes>
type NextStep = ScriptedRequest<QuorumStoreTypes> | { decideAtMs: number }

const FIRST_REQUEST_MS = 1_000
const POLL_MS = 1_000
const WRITER_REST_MS = [4_000, 12_000] as const
/** The watcher's write-backs repair other nodes' mistakes, so it rests for longer the more students there are. */
const WATCHER_REST_MS_PER_STUDENT = 20_000
/** The watcher's rest in a class's second stage, where it visits the students in turn to give each a write-back. */
const WATCHER_REST_MS_IN_TURN = 40_000
/** Clients avoid a node with this many pending requests. A partitioned node would otherwise attract them all. */
const PENDING_MAX = 3

/** Returns a request that reads the key of another operation, with the same quorums. */
const readAt = ({ nowMs }: Context, node: NodeId, { key, readQuorum, writeQuorum }: Operation): NextStep => ({
  atMs: nowMs,
  node,
  operation: { kind: 'read', key, readQuorum, writeQuorum },
})

/** Returns a node with the oldest replica of `key`, a preferred one if possible, unless all such nodes are busy. */
function stalestNode(context: Context, key: Key, isPreferred: (node: NodeId) => boolean = () => true): NodeId {
  const { cluster, nodes } = context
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

/** In the second stage, some keys trade one replica between R and W. The sum, and so the overlap, stays the same. */
function sizesOfKey({ stage, timings, nodes, client, sharedRng, previous }: Context, key: Key): QuorumSizes {
  // A fork can change the seed, and a new draw need not overlap with the key's earlier quorums.
  if (stage === 'unguided' && previous?.operation.key === key)
    return { readQuorum: previous.operation.readQuorum, writeQuorum: previous.operation.writeQuorum }
  const sizes = quorumSizes(timings)
  const shift = ((client + sharedRng.between('quorum shift', '', 0, 2)) % 3) - 1
  const shifted = { readQuorum: sizes.readQuorum + shift, writeQuorum: sizes.writeQuorum - shift }
  const toleratesCrash = Object.values(shifted).every(size => size >= 1 && size < nodes.length)
  return stage === 'unguided' && toleratesCrash ? shifted : sizes
}

/** A writer writes its own key, reads it twice, and rests. */
function writer(context: Context): NextStep {
  const { client, n, nowMs, previous, nodes, timings } = context
  const key = keyInEpoch(currentEpoch(timings), client)
  const operation = { kind: 'write', key, value: valueOfWrite(client, n), ...sizesOfKey(context, key) } as const
  if (previous === null) return { atMs: FIRST_REQUEST_MS, node: nodes[client] ?? 'A', operation }
  const isAcrossPartition = (node: NodeId): boolean =>
    node !== previous.node && !context.reachableFrom(previous.node).includes(node)
  if (n % 3 !== 1) return readAt(context, stalestNode(context, key, isAcrossPartition), operation)
  if (nowMs === previous.endedMs)
    return { decideAtMs: nowMs + context.rng.between('rest', String(n), ...WRITER_REST_MS) }
  // A version that is chosen too early repeats the last counter. The coordinator's name breaks the tie.
  const wouldLoseTie = (node: NodeId): boolean => previous.reply?.kind === 'value' && node < previous.reply.version[1]
  return { atMs: nowMs, node: stalestNode(context, key, wouldLoseTie), operation }
}

/** The watcher waits for a write to enter its store phase, reads that key twice, and rests. */
function watcher(context: Context): NextStep {
  const { n, nowMs, previous, cluster, nodes, stage } = context
  if (previous !== null && n % 2 === 0)
    return readAt(context, stalestNode(context, previous.operation.key), previous.operation)
  const students = studentNodes(cluster)
  const inTurn = stage === 'unguided' && students.length > 1 ? students[((n - 1) / 2) % students.length] : undefined
  const restMs = inTurn === undefined ? WATCHER_REST_MS_PER_STUDENT * students.length : WATCHER_REST_MS_IN_TURN
  if (nowMs === previous?.endedMs) return { decideAtMs: nowMs + restMs }
  const writes = cluster.nodes
    .flatMap(({ self }) => activeRequests(self))
    .filter(({ request, coordination }) => request.operation.kind === 'write' && coordination.acks.length === 1)
  const reader = inTurn ?? leastBusyOf(context, nodes)
  const write = writes.find(({ coordination }) => !coordination.acks.includes(reader))
  return write === undefined ? { decideAtMs: nowMs + POLL_MS } : readAt(context, reader, write.request.operation)
}

/** One writer for each node, or fewer if students handle the messages themselves. */
export const writers: StageClients<QuorumStoreTypes> = {
  clientCount: (nodes, level) => (handlesMessagesManually(level) ? Math.max(2, nodes - 3) : nodes),
  script: writer,
}

export const writersAndWatcher: StageClients<QuorumStoreTypes> = {
  clientCount: (nodes, level) => writers.clientCount(nodes, level) + 1,
  script: context => (context.client === context.cluster.clients.length - 1 ? watcher(context) : writer(context)),
}
