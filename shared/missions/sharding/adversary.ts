// The network and the clients that look for mistakes in `sharding`. Left alone, the shards soon settle, and a move is
// over before anyone touches its data. Here a crowd overloads one node at a time, and one move relieves it. A MOVE is
// slow enough to be retransmitted, and the duplicate comes much later. Each shard has a client that writes to it after
// every move, and reads from any copy that lacks the write. A student whom the moves pass by gets a spike of load.

import type { AdversaryContext, AdversaryVerdict, ObservedCluster } from '../../sim/model/adversary.ts'
import type { StageClients } from '../../sim/model/stages.ts'
import type { NodeId } from '../../sim/model/types.ts'
import type { ScriptContext } from '../../sim/model/workload.ts'
import { delayBy, idleStudentNodes, observeNode, runningNodes, studentNodes } from '../kit/stages.ts'
import {
  canDivideQueue,
  hasNewEpoch,
  hasRecipient,
  isOverloaded,
  isPendingMove,
  rankMoveRecipients,
  storesShard,
  unackedShardId,
} from './protocol.ts'
import { SHARD_IDS, heldShard, ownerOnMap, servedShard, shardIdOf } from './state.ts'
import type { Self, Shard, ShardId, ShardingTypes } from './state.ts'
import { valueOfWrite, valueSeen } from './workload.ts'

type Cluster = ObservedCluster<ShardingTypes>
type Arrival = AdversaryContext<ShardingTypes>
type Client = ScriptContext<ShardingTypes>

// The network

/** The delay of a shard on its way to a new owner. The sender has time to delete or serve its copy. */
const MOVE_DELAY_MS = 3_000
/** The range of a duplicate's delay. By then the new owner has accepted writes, or even passed the shard on. */
const DUPLICATE_DELAY_MS = [8_000, 30_000] as const

/** The delay of an acknowledgement to a sender that still serves its copy. A write gets through its queue meanwhile. */
const SERVED_COPY_MS = 12_000

function delayMove(arrival: Arrival, shard: Shard): AdversaryVerdict {
  const { from, to, cluster, rng } = arrival
  const { shardId, epoch } = shard
  const { self: recipient } = observeNode(cluster, to)
  const { self: sender } = observeNode(cluster, from)
  const deliveredCount = recipient.inbox.filter(
    ({ body }) => body.kind === 'move' && body.shard.shardId === shardId && body.shard.epoch === epoch,
  ).length
  if (hasNewEpoch(recipient, shard)) {
    if (!storesShard(sender, shardId)) return 'drop'
    return deliveredCount === 0 ? delayBy(arrival, MOVE_DELAY_MS) : 'hold'
  }
  // One duplicate is enough, or a slow student would get ever more cards.
  if (deliveredCount > 1 && unackedShardId(sender) !== shardId) return 'drop'
  // Until the new owner has accepted a write, installing the duplicate would lose nothing.
  const held = heldShard(recipient, shardId)
  if (held && Object.entries(held.values).every(([key, value]) => shard.values[key] === value))
    return delayBy(arrival, DUPLICATE_DELAY_MS[1])
  return delayBy(arrival, rng.between('duplicate', `${shardId} ${epoch}`, ...DUPLICATE_DELAY_MS))
}

/** Delays shards, loses those of which the sender has no copy, and steers the bots' spare shards to students. */
export function adversary(arrival: Arrival): AdversaryVerdict {
  const { body, from, to, cluster } = arrival
  if (body.kind === 'move') return delayMove(arrival, body.shard)
  if (body.kind === 'move-ack' && observeNode(cluster, to).self.disk.outgoingMove?.isServed)
    return delayBy(arrival, SERVED_COPY_MS)
  if (body.kind !== 'offer') return 'deliver'
  const isAmongBots = [from, to].every(id => observeNode(cluster, id).playedBy !== 'student')
  return isAmongBots && cluster.nodes.some(({ playedBy }) => playedBy === 'student') ? 'drop' : 'deliver'
}

// The clients

const LOOK_INTERVAL_MS = 1_000

const holderOf = ({ nodes }: Cluster, shardId: ShardId) => nodes.find(({ self }) => heldShard(self, shardId))?.self

/** Returns a shard's owner or, while it has none, the node that should become its owner. */
function contactFor(cluster: Cluster, shardId: ShardId): NodeId {
  const epochAt = ({ self }: Cluster['nodes'][number]): number => self.disk.map.epochs[shardId] ?? 0
  return ownerOnMap(cluster.nodes.reduce((best, node) => (epochAt(node) > epochAt(best) ? node : best)).self, shardId)
}

/** The range of the time between a checker's requests while its shard stays in place. */
const CHECK_INTERVAL_MS = [40_000, 70_000] as const

/** A checker has a key of its own in one shard. */
function nextForChecker({ client, n, nowMs, previous, cluster, rng }: Client, shardId: ShardId) {
  const key = `${shardId}1`
  const writeAt = (node: NodeId) => ({
    atMs: nowMs,
    node,
    operation: { kind: 'write', key, value: valueOfWrite(client, n) } as const,
  })
  const copies = cluster.nodes.flatMap(({ self, isUp }) => {
    const shard = servedShard(self, shardId)
    return isUp && shard !== undefined ? [{ ...shard, node: self.id }] : []
  })
  if (previous?.reply?.kind === 'stored') {
    const stale = copies.find(({ values }) => values[key] !== valueSeen(previous))
    if (stale !== undefined) return { atMs: nowMs, node: stale.node, operation: { kind: 'read', key } as const }
  }
  const restedMs = nowMs - (previous?.endedMs ?? 0)
  const oldCopy = copies.find(({ node }) => node !== contactFor(cluster, shardId))
  const hasJustWritten = previous?.node === oldCopy?.node && restedMs < SERVED_COPY_MS && copies.length === 1
  if (oldCopy !== undefined && !hasJustWritten) return writeAt(oldCopy.node)
  const isLost = cluster.nodes.every(({ self }) => !storesShard(self, shardId))
  if (isLost && previous?.reply !== null) return writeAt(contactFor(cluster, shardId))
  const hasNewOwner = copies.length > 0 && copies.every(({ epoch }) => epoch > (previous?.reply?.epoch ?? 1))
  const intervalMs = rng.between('check', String(n), ...CHECK_INTERVAL_MS) - (n === 1 ? CHECK_INTERVAL_MS[0] : 0)
  const isMoving = !isLost && holderOf(cluster, shardId) === undefined
  return hasNewOwner || (restedMs >= intervalMs && !isMoving)
    ? writeAt(contactFor(cluster, shardId))
    : { decideAtMs: nowMs + LOOK_INTERVAL_MS }
}

/** The clients of a spike send one request each, and all want one shard. No move helps, so the student should wait. */
const SPIKE_SIZE = 5
const SPIKE_COUNT = 3
const FIRST_CROWD_CLIENT = SHARD_IDS.length + SPIKE_COUNT * SPIKE_SIZE
/** A spike comes to a student who has had no part in a move for this long, and no other spike for nearly as long. */
const SPIKE_AFTER_QUIET_MS = 30_000

/** Returns whether a node is not overloaded, and has had no part in a move lately. */
function isQuiet(self: Self): boolean {
  const { disk, memory, inbox, clockMs } = self
  const sinceMs = clockMs - SPIKE_AFTER_QUIET_MS
  const hasSent = disk.outgoingMove !== null || (memory.moveAckedAtMs ?? -Infinity) > sinceMs
  const hasReceived = inbox.some(
    message => isPendingMove(self, message) || (message.body.kind === 'move' && message.atMs > sinceMs),
  )
  return memory.overloadedAtMs === null && !hasSent && !hasReceived
}

/** Returns the nodes to which a shard has just been sent, or is about to be. Further load should spare them. */
const nextRecipients = (context: Client): NodeId[] =>
  runningNodes(context).flatMap(self => {
    const { disk, memory } = self
    if (disk.outgoingMove !== null) return memory.moveSendCount > 1 ? [] : [disk.outgoingMove.to]
    return canDivideQueue(self) ? rankMoveRecipients(self).slice(0, 1) : []
  })

const readOf = (shardId: ShardId) => ({ kind: 'read', key: `${shardId}4` }) as const

/** The clients of one spike look at the same moments, so that they choose the same node. The spikes take turns. */
function nextForSpike(context: Client, index: number) {
  const { nowMs, cluster, timings, level } = context
  // At L0 students serve every request themselves, and so are never without work.
  if (level === 'L0') return null
  const spike = Math.floor(index / SPIKE_SIZE)
  const periodMs = SPIKE_COUNT * LOOK_INTERVAL_MS
  const phaseMs = (nowMs + spike * LOOK_INTERVAL_MS) % periodMs
  const later = { decideAtMs: nowMs - phaseMs + periodMs }
  const clients = cluster.clients.slice(SHARD_IDS.length, FIRST_CROWD_CLIENT)
  const isAway = clients.slice(spike * SPIKE_SIZE, (spike + 1) * SPIKE_SIZE).some(({ pending }) => pending !== null)
  if (phaseMs > 0 || isAway || nowMs < SPIKE_AFTER_QUIET_MS) return later
  const rested = idleStudentNodes({ cluster: { nodes: cluster.nodes, clients }, nowMs }, timings.idleAfterMs)
  const target = runningNodes(context)
    .filter(isQuiet)
    .find(({ id, disk }) => rested.includes(id) && disk.shards.length > 0 && !nextRecipients(context).includes(id))
  const shard = target?.disk.shards[0]
  return target && shard ? { atMs: nowMs, node: target.id, operation: readOf(shard.shardId) } : later
}

/**
 * Which of a node's two shards each client of a crowd wants. A node can serve the clients of the hot shard, but not the
 * others too. The first client chooses the node, and the last two come only if it keeps both shards.
 */
const CROWD = ['hot', 'hot', 'hot', 'hot', 'hot', 'cold', 'cold', 'hot', 'cold'] as const
const EARLY_CLIENT_COUNT = 7
const STUDENTS_PER_CROWD = 3
/** By this time, a node has heard from most of its peers. */
const FIRST_VISIT_MS = 3_000
/** The time between a crowd's visits. It waits up to `PATIENCE_MS` more for a node whose move involves a student. */
const VISIT_INTERVAL_MS = 36_000
const PATIENCE_MS = 24_000
/** A crowd leaves after this long, unless its node could move a shard and does not. */
const STAY_MS = 26_000
/** Until then, a client rests after a reply for as long as a node takes to serve this many requests. */
const REST_IN_REQUESTS = 5

/** A crowd's latest visit to a node. `cold` is undefined until a client has asked for that shard. */
interface Visit {
  sinceMs: number
  hot: ShardId
  cold: ShardId | undefined
}

/** Reads a crowd's latest visit from the requests of its clients. Each visit has another hot shard than the last. */
function visitOf({ clients }: Cluster, crowd: number): Visit | undefined {
  const requestsOf = (rank: number) => {
    const { history = [], pending } = clients[FIRST_CROWD_CLIENT + crowd * CROWD.length + rank] ?? {}
    return pending ? [...history, pending] : history
  }
  const requests = requestsOf(0)
  const latest = requests.at(-1)
  if (latest === undefined) return undefined
  const first =
    requests[requests.findLastIndex(({ operation }) => operation.key !== latest.operation.key) + 1] ?? latest
  const cold = requestsOf(CROWD.indexOf('cold')).findLast(({ startedMs }) => startedMs >= first.startedMs)
  return { sinceMs: first.startedMs, hot: shardIdOf(latest.operation), cold: cold && shardIdOf(cold.operation) }
}

/** Returns whether a node still has both shards of a visit, although a peer could take one. */
const isUnrelieved = (context: Client, { hot, cold }: Visit): boolean =>
  cold !== undefined &&
  runningNodes(context).some(self => heldShard(self, hot) && heldShard(self, cold) && hasRecipient(self))

/** Returns when a node last sent or received a shard. */
const lastMoveMs = ({ memory, inbox }: Self): number =>
  Math.max(memory.moveAckedAtMs ?? 0, inbox.findLast(({ body }) => body.kind === 'move')?.atMs ?? 0)

/**
 * Returns the hot shard of a crowd's next visit, at a node that can move a shard and has no part in a move yet. A
 * student comes first, and then a bot that would send its shard to a student.
 */
function chooseHotShard(context: Client, last: Visit | undefined): ShardId | undefined {
  const { cluster, nowMs, sharedRng } = context
  const students = studentNodes(cluster)
  const recipients = [
    ...nextRecipients(context),
    ...cluster.nodes.flatMap(({ self }) => self.disk.outgoingMove?.to ?? []),
  ]
  const recipientOf = (self: Self): NodeId => rankMoveRecipients(self)[0] ?? self.id
  const appealOf = (self: Self): number =>
    students.includes(self.id) ? 2 : Number(students.includes(recipientOf(self)))
  const isPatient = students.length > 0 && nowMs < (last ? last.sinceMs + VISIT_INTERVAL_MS : 0) + PATIENCE_MS
  const [host] = runningNodes(context)
    .filter(
      ({ disk, memory }) => disk.shards.length > 1 && disk.outgoingMove === null && memory.overloadedAtMs === null,
    )
    .filter(self => !recipients.includes(self.id) && hasRecipient(self) && (appealOf(self) > 0 || !isPatient))
    // Gossip about an overload takes a while, or may be lost.
    .filter(self => !isOverloaded(observeNode(cluster, recipientOf(self)).self))
    .toSorted(
      (a, b) =>
        appealOf(b) - appealOf(a) || b.disk.shards.length - a.disk.shards.length || lastMoveMs(a) - lastMoveMs(b),
    )
  const shards = host?.disk.shards.filter(({ shardId }) => shardId !== last?.hot) ?? []
  return shards[sharedRng.between('hot', String(nowMs), 0, Math.max(0, shards.length - 1))]?.shardId
}

/** Returns the shard that a client of a crowd asks for now, if any. */
function shardForCrowd(context: Client, crowd: number, rank: number): ShardId | undefined {
  const { nowMs, cluster, previous, timings } = context
  const visit = visitOf(cluster, crowd)
  const ageMs = nowMs - (visit?.sinceMs ?? -Infinity)
  if (visit !== undefined && ageMs >= STAY_MS && isUnrelieved(context, visit)) return visit[CROWD[rank] ?? 'hot']
  if (visit !== undefined && ageMs < STAY_MS) {
    const isResting =
      previous !== null &&
      previous.startedMs >= visit.sinceMs &&
      nowMs < previous.endedMs + REST_IN_REQUESTS * timings.serviceTimeMs
    if (isResting || rank >= EARLY_CLIENT_COUNT) return undefined
    if (CROWD[rank] === 'hot') return visit.hot
    return (
      visit.cold ?? holderOf(cluster, visit.hot)?.disk.shards.findLast(({ shardId }) => shardId !== visit.hot)?.shardId
    )
  }
  const crowdCount = Math.max(1, Math.ceil(studentNodes(cluster).length / STUDENTS_PER_CROWD))
  if (rank > 0 || nowMs < FIRST_VISIT_MS || crowd >= crowdCount || ageMs < VISIT_INTERVAL_MS) return undefined
  // The crowds take turns, so that few nodes are overloaded at once.
  const startsMs = Array.from({ length: crowdCount }, (_, other) => visitOf(cluster, other)?.sinceMs ?? -Infinity)
  return (nowMs - Math.max(...startsMs)) * crowdCount >= VISIT_INTERVAL_MS ? chooseHotShard(context, visit) : undefined
}

function nextForCrowd(context: Client, index: number) {
  const { nowMs, cluster } = context
  // The clients look one by one, so that each sees where the earlier ones went.
  const phaseMs = (nowMs + LOOK_INTERVAL_MS - 10 * index) % LOOK_INTERVAL_MS
  const shardId =
    phaseMs === 0 ? shardForCrowd(context, Math.floor(index / CROWD.length), index % CROWD.length) : undefined
  return shardId === undefined
    ? { decideAtMs: nowMs - phaseMs + LOOK_INTERVAL_MS }
    : { atMs: nowMs, node: contactFor(cluster, shardId), operation: readOf(shardId) }
}

/** One checker for each shard, followed by the spikes and the crowds. */
export const probingClients: StageClients<ShardingTypes> = {
  clientCount: nodes => FIRST_CROWD_CLIENT + CROWD.length * Math.ceil(nodes / STUDENTS_PER_CROWD),
  script(context) {
    const { client } = context
    if (client < SHARD_IDS.length) return nextForChecker(context, client)
    if (client < FIRST_CROWD_CLIENT) return nextForSpike(context, client - SHARD_IDS.length)
    return nextForCrowd(context, client - FIRST_CROWD_CLIENT)
  },
}
