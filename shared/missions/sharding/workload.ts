import type { Workload, HistorySpec } from '../../sim/model/mission.ts'
import { registerCall } from '../kit/checks.ts'
import { SHARD_IDS } from './state.ts'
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

/** The load exceeds the capacity of the node that starts with the most shards, but not that of the whole cluster. */
export const workload: Workload<ShardingTypes> = {
  // L0 has about half the clients, to match its doubled service time. With less load, no queue would call for a move.
  clientCount: (nodes, level) => (level === 'L0' ? nodes : Math.min(2 * nodes, nodes + 5)),
  thinkTimeMs: () => [4_000, 8_000],
  deadlineMs: 20_000,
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
    // Every write in a round has a unique value.
    return rng.between('write', drawKey, 0, 2) === 0
      ? { kind: 'write', key, value: 100 * n + client + 1 }
      : { kind: 'read', key }
  },
  redirectsAreRoutine: true,
  history: historySpec,
  guarantee: 'linearizable',
  // A request that fails because its shard's owner is down still counts against the cluster: that is the cost of having
  // no replicas.
}
