// The clients of `sharding` in a run without a stage, and what all its clients complain about.

import type { Anomaly, FinishedRequest } from '../../sim/model/clients.ts'
import type { MissionWorkload, HistorySpec } from '../../sim/model/workload.ts'
import { registerCall } from '../kit/checks.ts'
import { SHARD_IDS, shardIdOf } from './state.ts'
import type { ShardingTypes } from './state.ts'

/** The share of requests that go to the hot shard, in addition to its share of the uniformly distributed rest. */
const HOT_PERCENT = 20
/** The hot shard is drawn again after each client has made this many requests, which takes about 90 s. */
const REQUESTS_PER_HOT_PHASE = 8
/** In the first phases, the hot shard is in this range, which B starts with in a cluster of any size. */
const EARLY_HOT_SHARDS = [3, 4] as const
const EARLY_HOT_PHASES = 2
/** The second digits of the keys in use. There are few, so that operations often touch the same key. */
const KEY_SUFFIXES = [4, 7]

/** Each key is one register. */
export const historySpec: HistorySpec<ShardingTypes> = {
  model: 'register',
  init: 0,
  call: registerCall,
  response: (_operation, reply) => ({ status: 'ok', result: reply.kind === 'value' ? reply.value : undefined }),
}

/** Every write in a round has a unique value. */
export const valueOfWrite = (client: number, n: number): number => 100 * n + client + 1

type Finished = FinishedRequest<ShardingTypes>

/** Returns the value that a request showed its key to have, or null if it failed. */
export function valueSeen({ operation, reply }: Finished): number | null {
  if (reply?.kind === 'value') return reply.value
  return reply !== null && operation.kind === 'write' ? operation.value : null
}

/** Returns an acknowledged write that had replaced the value which `read` returned afterwards, if there is one. */
function findLostWrite(earlier: readonly Finished[], read: Finished): Finished | undefined {
  const value = valueSeen(read)
  const ofKey = earlier.filter(({ operation }) => operation.key === read.operation.key)
  const write = ofKey.at(-1)
  if (write?.reply?.kind !== 'stored') return undefined
  return value === 0 || ofKey.slice(0, -1).some(other => valueSeen(other) === value) ? write : undefined
}

/**
 * A client notices a lost write, an answer from an earlier epoch, and a write that nobody takes. It cannot tell a
 * lost shard from a slow move or a crash, so the last proves no violation.
 */
function findAnomaly(history: readonly Finished[]): Anomaly<ShardingTypes> | null {
  const harmed = history.at(-1)
  if (harmed === undefined) return null
  const { operation, reply, node } = harmed
  const shard = shardIdOf(operation)
  const earlier = history.slice(0, -1).filter(other => shardIdOf(other.operation) === shard)
  const last = earlier.at(-1)
  if (last?.reply === null || (reply === null && operation.kind === 'read')) return null
  if (reply === null)
    return { code: 'unserved', values: { shard }, invariant: null, harmed, evidence: earlier.slice(-1) }
  const write = findLostWrite(earlier, harmed)
  if (write !== undefined) {
    const values = {
      key: operation.key,
      first: write.node,
      newer: valueSeen(write),
      second: node,
      older: valueSeen(harmed),
    }
    return { code: 'writeLost', values, invariant: 'linearizable', harmed, evidence: [write] }
  }
  if (last === undefined || reply.epoch >= last.reply.epoch) return null
  const values = { shard, first: last.node, newer: last.reply.epoch, second: node, older: reply.epoch }
  return { code: 'oldOwner', values, invariant: 'no-old-owner', harmed, evidence: [last] }
}

/** The load exceeds the capacity of the node that starts with the most shards, but not that of the whole cluster. */
export const workload: MissionWorkload<ShardingTypes> = {
  // L0 has about half the clients, to match its doubled service time. With less load, no queue would call for a move.
  clientCount: (nodes, level) => (level === 'L0' ? nodes : Math.min(2 * nodes, nodes + 5)),
  thinkTimeMs: () => [4_000, 8_000],
  // The clients of a moving shard wait for two people: its sender and its recipient.
  deadlineMs: 40_000,
  operation(client, n, rng, _session, _timings, _roles, sharedRng) {
    const drawKey = String(n)
    const lastShardId = SHARD_IDS.length - 1
    const phase = Math.floor(n / REQUESTS_PER_HOT_PHASE)
    const [firstHotId, lastHotId] = phase < EARLY_HOT_PHASES ? EARLY_HOT_SHARDS : [0, lastShardId]
    const shardId =
      rng.between('hot', drawKey, 1, 100) <= HOT_PERCENT
        ? sharedRng.between('hot range', String(phase), firstHotId, lastHotId)
        : rng.between('range', drawKey, 0, lastShardId)
    const key = `${shardId}${KEY_SUFFIXES[rng.between('key', drawKey, 0, KEY_SUFFIXES.length - 1)]}`
    return rng.between('write', drawKey, 0, 2) === 0
      ? { kind: 'write', key, value: valueOfWrite(client, n) }
      : { kind: 'read', key }
  },
  findAnomaly,
  redirectsAreRoutine: true,
  history: historySpec,
  guarantee: 'linearizable',
  // A request that fails because its shard's owner is down still counts against the cluster: that is the cost of having
  // no replicas.
}
