// The network and the clients that look for mistakes in `sharding`. Left alone, the shards soon settle, and a move is
// over before anyone touches its data. Here crowds wander from node to node, so shards keep moving. A MOVE is slow
// enough to be retransmitted, and the duplicate comes much later. Each shard has a client that writes to it after
// every move, and reads from any copy that lacks the write. A student whom the moves pass by gets a spike of load.

import type { AdversaryContext, AdversaryVerdict, ObservedCluster } from '../../sim/model/adversary.ts'
import type { StageClients } from '../../sim/model/stages.ts'
import type { NodeId } from '../../sim/model/types.ts'
import type { ScriptContext } from '../../sim/model/workload.ts'
import { delayBy, idleStudentNodes, observeNode, runningNodes } from '../kit/stages.ts'
import { hasNewEpoch, hotShardId, isPendingMove, storesShard, unackedShardId } from './protocol.ts'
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

/** The clients of a spike send one request each, which one node can just serve before they time out. */
const SPIKE_SIZE = 6
const SPIKE_COUNT = 3
const FIRST_CROWD_CLIENT = SHARD_IDS.length + SPIKE_COUNT * SPIKE_SIZE
/** A spike comes to a student who has had no part in a move for this long, and no other spike for nearly as long. */
const SPIKE_AFTER_QUIET_MS = 33_000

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
    .find(({ id, disk }) => rested.includes(id) && disk.shards.length > 0)
  // A third of the clients want another shard, so that a move would shorten the queue.
  const shard = target?.disk.shards.at(index % 3 === 2 ? -1 : 0)
  return target && shard ? { atMs: nowMs, node: target.id, operation: readOf(shard.shardId) } : later
}

/** A node can just serve all but the last client of a crowd, which wants another shard. Moving that one helps. */
const CROWD_SIZE = 4
/** How long a crowd stays with its shards. */
const VISIT_MS = 25_000

/** Returns until when a client of a crowd rests after a reply: a little longer than a request occupies a node. */
const restEndMs = ({ previous, timings }: Client): number =>
  previous === null ? 0 : previous.endedMs + timings.serviceTimeMs + 500

/** Returns the shard of a client's latest request, unless that began before `sinceMs`. */
function shardWanted({ pending, history }: Cluster['clients'][number], sinceMs: number): ShardId[] {
  const request = pending ?? history.at(-1)
  return request !== undefined && request.startedMs > sinceMs ? [shardIdOf(request.operation)] : []
}

/** One visit in this many goes to a node whatever it owns, so that it may have nothing to move. */
const VISITS_PER_BLIND_VISIT = 5

/** Returns a shard of a node without a crowd. Students come first, and then nodes with many shards. */
function chooseHotShard({ cluster, sharedRng, nowMs }: Client, visit: string, taken: readonly ShardId[]): ShardId {
  const isBlind = nowMs >= VISIT_MS && sharedRng.between('blind', visit, 1, VISITS_PER_BLIND_VISIT) === 1
  const appealOf = ({ self: { id, disk }, playedBy }: Cluster['nodes'][number]): number => {
    const spareCount = isBlind ? 1 : disk.shards.length - 1
    return (playedBy === 'student' && spareCount > 0 ? 100 : 0) + 10 * spareCount + sharedRng.between(id, visit, 0, 9)
  }
  const [target] = cluster.nodes
    .filter(({ self, isUp }) => isUp && self.disk.shards.length > 0 && !taken.some(id => heldShard(self, id)))
    .toSorted((a, b) => appealOf(b) - appealOf(a))
  if (target === undefined) return sharedRng.between('shard', visit, 0, SHARD_IDS.length - 1)
  const { shards } = target.self.disk
  return hotShardId(target.self) ?? shards[sharedRng.between('shard', visit, 0, shards.length - 1)]?.shardId ?? 0
}

function nextForCrowd(context: Client, index: number) {
  const { nowMs, cluster } = context
  // The clients start one by one, so that each sees where the earlier ones went.
  const decideAtMs = Math.max(restEndMs(context), 10 * index)
  if (nowMs < decideAtMs) return { decideAtMs }
  const sinceMs = nowMs - (nowMs % VISIT_MS)
  const wanted = cluster.clients.slice(FIRST_CROWD_CLIENT).map(client => shardWanted(client, sinceMs))
  const first = index - (index % CROWD_SIZE)
  const last = first + CROWD_SIZE - 1
  const [hot = chooseHotShard(context, `${first} ${sinceMs}`, wanted.toSpliced(first, CROWD_SIZE).flat())] = wanted
    .slice(first, last)
    .flat()
  const cold =
    wanted[last]?.[0] ?? holderOf(cluster, hot)?.disk.shards.findLast(({ shardId }) => shardId !== hot)?.shardId
  const shardId = index === last ? (cold ?? hot) : hot
  return { atMs: nowMs, node: contactFor(cluster, shardId), operation: readOf(shardId) }
}

/** One checker for each shard, followed by the spikes and the crowds. */
export const probingClients: StageClients<ShardingTypes> = {
  clientCount: (nodes, level) => FIRST_CROWD_CLIENT + CROWD_SIZE * (level === 'L0' ? 1 : Math.ceil(nodes / 2)),
  script(context) {
    const { client } = context
    if (client < SHARD_IDS.length) return nextForChecker(context, client)
    if (client < FIRST_CROWD_CLIENT) return nextForSpike(context, client - SHARD_IDS.length)
    return nextForCrowd(context, client - FIRST_CROWD_CLIENT)
  },
}
