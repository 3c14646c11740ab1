import { addTime, newSteps, percentileMs } from '../../../missions/percentiles.ts'
import { RANGES } from '../../../missions/sharding/state.ts'
import type { Operation } from '../../../missions/sharding/types.ts'
import type { RequestId } from '../../../sim/model/types.ts'
import { partitionsOf } from '../cuts.ts'
import type { OwnRound } from '../worksheet.ts'
import type { Prefill } from './shape.ts'

/** Returns the median latency of replies of this kind, or null if there are none. */
function medianLatencyMs({ facts }: OwnRound, kind: 'value' | 'stored'): number | null {
  const times = newSteps()
  for (const fact of facts) if (fact.kind === 'replied' && fact.reply.kind === kind) addTime(times, fact.tookMs)
  return percentileMs(times, 50)
}

function replicationPrefill(round: OwnRound): Prefill | null {
  const [readMs, writeMs] = [medianLatencyMs(round, 'value'), medianLatencyMs(round, 'stored')]
  const [worst] = partitionsOf(round).toSorted((a, b) => b.unreachable.length - a.unreachable.length)
  if (readMs === null && writeMs === null) return null
  const partition = worst === undefined ? null : { atMs: worst.fromMs, outOfReach: worst.unreachable.length }
  return { kind: 'copies', nodes: round.header.nodes.length, readMs, writeMs, partition }
}

function shardingPrefill({ header, facts }: OwnRound): Prefill | null {
  const shardByRequest = new Map<RequestId, number>()
  const firstFailureMs = new Map<number, number>()
  for (const fact of facts) {
    if (fact.kind === 'asked' || fact.kind === 'requested')
      shardByRequest.set(fact.request, Number((fact.operation as Operation).key[0]))
    const range = fact.kind === 'expired' || fact.kind === 'unreached' ? shardByRequest.get(fact.request) : undefined
    if (range !== undefined && !firstFailureMs.has(range)) firstFailureMs.set(range, fact.atMs)
  }
  if (shardByRequest.size === 0) return null
  const unserved = [...firstFailureMs].map(([range, atMs]) => ({ range, atMs })).toSorted((a, b) => a.range - b.range)
  return { kind: 'shards', nodes: header.nodes.length, ranges: RANGES.length, unserved }
}

/** Summarises the benefits and costs of replication or sharding in a round. Returns null if there were no clients. */
export const prefillFromRound = (round: OwnRound): Prefill | null =>
  round.header.scenario === 'sharding' ? shardingPrefill(round) : replicationPrefill(round)
