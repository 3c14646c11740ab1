import { texts } from '#text/lesson/sheets/explain'
import type { ExplainText } from '#text/lesson/sheets/explain'
import { hasContent, wordCount } from '../prose.ts'
import { atLeastCriterion } from '../worksheet.ts'
import type { StudentRound, Worksheet } from '../worksheet.ts'
import { recordDuration, createHistogram, percentileMs } from '../../../sim/model/histogram.ts'
import { SHARD_IDS } from '../../../missions/sharding/state.ts'
import type { Operation } from '../../../missions/sharding/state.ts'
import type { RequestId } from '../../../sim/model/types.ts'
import { partitionsOf } from '../partitions.ts'
import type { Answers, Prefill } from './schema.ts'
import { answersSchema, prefillSchema, WORD_COUNT_MAX } from './schema.ts'

/** Returns the median latency of replies of this kind, or null if there are none. */
function medianLatencyMs({ facts }: StudentRound, kind: 'value' | 'stored'): number | null {
  const times = createHistogram()
  for (const fact of facts) if (fact.kind === 'replied' && fact.reply.kind === kind) recordDuration(times, fact.tookMs)
  return percentileMs(times, 50)
}

function replicationPrefill(round: StudentRound): Prefill | null {
  const [readMs, writeMs] = [medianLatencyMs(round, 'value'), medianLatencyMs(round, 'stored')]
  const [worst] = partitionsOf(round).toSorted((a, b) => b.unreachable.length - a.unreachable.length)
  if (readMs === null && writeMs === null) return null
  const partition = worst === undefined ? null : { atMs: worst.fromMs, outOfReach: worst.unreachable.length }
  return { kind: 'copies', nodes: round.header.nodes.length, readMs, writeMs, partition }
}

function shardingPrefill({ header, facts }: StudentRound): Prefill | null {
  const shardByRequest = new Map<RequestId, number>()
  const firstFailureMs = new Map<number, number>()
  for (const fact of facts) {
    if (fact.kind === 'asked' || fact.kind === 'requested')
      shardByRequest.set(fact.request, Number((fact.operation as Operation).key[0]))
    const range = fact.kind === 'expired' || fact.kind === 'unreachable' ? shardByRequest.get(fact.request) : undefined
    if (range !== undefined && !firstFailureMs.has(range)) firstFailureMs.set(range, fact.atMs)
  }
  if (shardByRequest.size === 0) return null
  const unserved = [...firstFailureMs].map(([range, atMs]) => ({ range, atMs })).toSorted((a, b) => a.range - b.range)
  return { kind: 'shards', nodes: header.nodes.length, ranges: SHARD_IDS.length, unserved }
}

/** Summarises the benefits and costs of replication or sharding in a round. Returns null if there were no clients. */
const prefillFromRound = (round: StudentRound): Prefill | null =>
  round.header.missionId === 'sharding' ? shardingPrefill(round) : replicationPrefill(round)

/** Stems of the two terms in English and Spanish, because a student may not write in the page's language. */
const TERMS = [/r[eé]plic/i, /shard|partition|partici[oó]n|fragment/i]

/** Worksheet: explain replication versus sharding in 200 words. */
export const explainWorksheet: Worksheet<Prefill, Answers, ExplainText> = {
  id: 'explain',
  prefillSchema,
  answersSchema,
  examplePrefill: {
    kind: 'copies',
    nodes: 5,
    readMs: 6_000,
    writeMs: 11_000,
    partition: { atMs: 60_000, outOfReach: 3 },
  },
  prefill: prefillFromRound,
  blank: () => ({ product: '', text: '' }),
  evaluate(_prefill, { product, text }) {
    const wordTotal = wordCount(text)
    return [
      atLeastCriterion('terms', TERMS.filter(term => term.test(text)).length, TERMS.length, 'minimum'),
      {
        code: 'words',
        actual: wordTotal,
        required: WORD_COUNT_MAX,
        isMet: wordTotal > 0 && wordTotal <= WORD_COUNT_MAX,
        level: 'minimum',
      },
      atLeastCriterion('product', Number(hasContent(product)), 1, 'target'),
    ]
  },
  text: texts,
  exampleAnswers: ({ product, text }) => ({ product, text }),
}
