import { addTime, newSteps, percentileMs } from '../percentiles.ts'
import type { Steps } from '../percentiles.ts'
import type { ClusterInfo } from '../../sim/model/invariant.ts'
import type { Fact } from '../../sim/model/facts.ts'
import type { Metric } from '../../sim/model/metric.ts'
import { recovery } from '../recovery.ts'
import { summed } from '../summed.ts'
import type { Operation, Reply } from './types.ts'
import { english } from './words/en.ts'

interface State {
  cluster: ClusterInfo
  asked: { [request: string]: Operation['kind'] }
  /** How long answered operations took. */
  took: { [kind in Operation['kind']]: Steps }
  queries: number
  stores: number
}

const init = (cluster: ClusterInfo): State => ({
  cluster,
  asked: {},
  took: { read: newSteps(), write: newSteps() },
  queries: 0,
  stores: 0,
})

function fold(raw: object, fact: Fact): void {
  const state = raw as State
  switch (fact.kind) {
    case 'requested':
      state.asked[fact.request] = (fact.operation as Operation).kind
      return
    case 'expired':
    case 'unreached':
      delete state.asked[fact.request]
      return
    case 'replied': {
      const kind = state.asked[fact.request]
      const reply = fact.reply as Reply
      delete state.asked[fact.request]
      if (kind === undefined || reply.kind === 'failed') return
      addTime(state.took[kind], fact.tookMs)
      return
    }
    case 'sent': {
      const { kind } = fact.body
      if (kind === 'query') state.queries++
      if (kind === 'store') state.stores++
      return
    }
    default:
  }
}

const time = (kind: Operation['kind'], title: string): Metric => ({
  title,
  unit: 'ms',
  init,
  fold,
  // The median, as in the runbook's table: one slow answer does not hide what most customers meet.
  ...summed(
    ({ took }: State) => ({ ...took[kind].of, count: took[kind].count }),
    ({ count, ...of }) => percentileMs({ count, of }, 50),
  ),
  objective: { atMost: 25_000 },
})

/** Messages that coordinators sent for each answered operation. */
const messages: Metric = {
  title: english.metrics.messages,
  unit: 'count',
  init,
  fold,
  ...summed(
    ({ queries, stores, took }: State) => ({ sent: queries + stores, count: took.read.count + took.write.count }),
    ({ sent, count }) => (count === 0 ? null : Math.round((sent * 10) / count) / 10),
  ),
  objective: null,
}

export const metrics = {
  'read-time': time('read', english.metrics['read-time']),
  'write-time': time('write', english.metrics['write-time']),
  messages,
  recovery: recovery(english.metrics.recovery, ({ kind }) => kind !== 'failed', [
    { percent: 90, atMost: 40_000 },
    { percent: 99, atMost: 60_000 },
    { percent: 100, atMost: 120_000 },
  ]),
} as const satisfies { [id: string]: Metric }
