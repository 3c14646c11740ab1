// The network and the clients that look for mistakes in `quorum-store`. Left alone, all replicas agree within seconds,
// and an early reply does no harm. Here a value reaches no more replicas than its coordinator waits for, stale replicas
// answer first, and each client checks its own key at the stalest replica. Only quorum intersection then keeps a read
// up to date.

import type { AdversaryContext, AdversaryVerdict, ObservedCluster } from '../../sim/model/adversary.ts'
import type { ScriptContext } from '../../sim/model/mission.ts'
import type { StageClients } from '../../sim/model/stages.ts'
import type { NodeId } from '../../sim/model/types.ts'
import { handlesMessagesManually } from '../kit/defaults.ts'
import { delayBy, leastBusyOf, observeNode } from '../kit/stages.ts'
import { findCoordination, localValue } from './protocol.ts'
import { currentEpoch, isNewerVersion, keyInEpoch, quorumSizes } from './state.ts'
import type { Key, Message, QuorumStoreTypes, Version } from './state.ts'
import { valueOfWrite } from './workload.ts'

type Cluster = ObservedCluster<QuorumStoreTypes>
type Arrival = AdversaryContext<QuorumStoreTypes>

/** Returns the running nodes whose replica of `key` is older than `version`. */
const nodesBehind = ({ nodes }: Cluster, key: Key, version: Version): NodeId[] =>
  nodes.flatMap(({ self, isUp }) => (isUp && isNewerVersion(version, localValue(self, key).version) ? self.id : []))

// The network

/** The delay of a message that completes a quorum. The coordinator has time to answer too early. */
const NEEDED_DELAY_MS = 4_000
/** In the challenge, the delay of every copy of a value after the second. */
const SLOW_COPY_DELAY_MS = 12_000
/** The delay of a message without which there is a quorum. */
const SURPLUS_DELAY_MS = 15_000
/** After the guided stage, one write in this many reaches no peer. Only then can a skipped write-back do harm. */
const WRITES_PER_LOST_WRITE = 6

function delayStore(arrival: Arrival, store: Extract<Message, { kind: 'store' }>): AdversaryVerdict {
  const { from, to, cluster, stage, rng } = arrival
  const {
    key,
    operationId,
    versionedValue: { version },
  } = store
  const behind = nodesBehind(cluster, key, version)
  if (!behind.includes(to)) return 'deliver'
  const { self: coordinator } = observeNode(cluster, from)
  if (findCoordination(coordinator, operationId) === undefined) return 'drop'
  const isWriteBack = version[1] !== operationId
  if (stage === 'unguided' && !isWriteBack && rng.between('lost write', operationId, 1, WRITES_PER_LOST_WRITE) === 1)
    return 'drop'
  const holderCount = cluster.nodes.filter(({ isUp }) => isUp).length - behind.length
  if (holderCount >= quorumSizes(coordinator.timings).writeQuorum) return delayBy(arrival, SURPLUS_DELAY_MS)
  if (holderCount === 1) return 'deliver'
  return delayBy(arrival, stage === 'challenge' ? SLOW_COPY_DELAY_MS : NEEDED_DELAY_MS)
}

/** Makes replication lag, and lets stale replicas answer first. */
export function adversary(arrival: Arrival): AdversaryVerdict {
  const { body, to, cluster } = arrival
  if (body.kind === 'store') return delayStore(arrival, body)
  if (body.kind !== 'query-response') return 'deliver'
  const staleCount = nodesBehind(cluster, body.key, body.versionedValue.version).length
  const { readQuorum } = quorumSizes(observeNode(cluster, to).self.timings)
  return staleCount === 0 ? 'deliver' : delayBy(arrival, staleCount < readQuorum ? NEEDED_DELAY_MS : SURPLUS_DELAY_MS)
}

// The clients

const FIRST_REQUEST_MS = 1_000
const REST_MS = [4_000, 12_000] as const

/** Returns a node with the oldest replica of `key`. */
function stalestNode(context: ScriptContext<QuorumStoreTypes>, key: Key): NodeId {
  const { cluster } = context
  const stalest = cluster.nodes.filter(
    ({ self }) => nodesBehind(cluster, key, localValue(self, key).version).length === 0,
  )
  return leastBusyOf(
    context,
    stalest.map(({ self }) => self.id),
  )
}

/** Each client writes its own key, reads it at once, sometimes reads it again, and rests. */
export const probingClients: StageClients<QuorumStoreTypes> = {
  clientCount: (nodes, level) => (handlesMessagesManually(level) ? Math.max(2, nodes - 2) : nodes),
  script(context) {
    const { client, n, nowMs, history, previous, nodes, timings, rng } = context
    const key = keyInEpoch(currentEpoch(timings), client)
    const sizes = quorumSizes(timings)
    const write = { kind: 'write', key, value: valueOfWrite(client, n), ...sizes } as const
    const readAt = (node: NodeId) => ({ atMs: nowMs, node, operation: { kind: 'read', key, ...sizes } as const })
    if (previous === null) return { atMs: FIRST_REQUEST_MS, node: nodes[client] ?? 'A', operation: write }
    // A write that failed may have taken effect at its coordinator alone. The client looks there, and then elsewhere.
    if (previous.operation.kind === 'write')
      return readAt(previous.reply?.kind === 'stored' ? stalestNode(context, key) : previous.node)
    const lastWrite = history.at(-2)
    if (lastWrite?.operation.kind === 'write') {
      if (lastWrite.reply?.kind !== 'stored') return readAt(stalestNode(context, key))
      if (rng.between('read again', String(n), 1, 4) === 1) return readAt(leastBusyOf(context, nodes))
    }
    if (nowMs === previous.endedMs) return { decideAtMs: nowMs + rng.between('rest', String(n), ...REST_MS) }
    return { atMs: nowMs, node: stalestNode(context, key), operation: write }
  },
}
