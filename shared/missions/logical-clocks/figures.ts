import type { ClusterInfo } from '../../sim/model/invariant.ts'
import type { Fact } from '../../sim/model/facts.ts'
import type { Metric } from '../../sim/model/metric.ts'
import type { SimMs } from '../../sim/model/types.ts'
import { summed } from '../summed.ts'
import { deliveries } from './claims/shown.ts'
import type { Message, Reply } from './types.ts'
import { english } from './words/en.ts'

interface State {
  cluster: ClusterInfo
  /** Operations that some node lacks: when they were made, and who has them. */
  open: { [name: string]: { atMs: SimMs; nodes: string[] } }
  spreadMs: number
  spread: number
  sent: number
  placed: number
  concurrent: number
  relations: number
  faults: string[]
  calmMs: SimMs | null
  /** Since the last heal every operation made before it is everywhere. */
  settledMs: SimMs | null
}

const init = (cluster: ClusterInfo): State => ({
  cluster,
  open: {},
  spreadMs: 0,
  spread: 0,
  sent: 0,
  placed: 0,
  concurrent: 0,
  relations: 0,
  faults: [],
  calmMs: 0,
  settledMs: null,
})

function settle(state: State, nowMs: SimMs): void {
  const { calmMs } = state
  if (calmMs !== null && state.settledMs === null && !Object.values(state.open).some(({ atMs }) => atMs <= calmMs))
    state.settledMs = Math.max(nowMs, calmMs)
}

function fold(raw: object, fact: Fact): void {
  const state = raw as State
  switch (fact.kind) {
    case 'acted': {
      const change = deliveries.acted?.(fact) ?? null
      if (change === null) return
      if (change.change === 'made') {
        state.open[change.operation] ??= { atMs: fact.atMs, nodes: [fact.node] }
        return
      }
      const one = state.open[change.operation]
      if (one === undefined || one.nodes.includes(fact.node)) return
      one.nodes.push(fact.node)
      if (one.nodes.length < state.cluster.nodes.length) return
      state.spreadMs += fact.atMs - one.atMs
      state.spread++
      delete state.open[change.operation]
      settle(state, fact.atMs)
      return
    }
    case 'sent':
      if ((fact.body as Message).kind === 'op') state.sent++
      return
    case 'replied': {
      const reply = fact.reply as Reply
      if (reply.kind === 'placed') state.placed++
      if (reply.kind === 'relation') {
        state.relations++
        if (reply.relation === 'concurrent') state.concurrent++
      }
      return
    }
    case 'fault-started':
      state.faults.push(fact.fault)
      state.calmMs = null
      state.settledMs = null
      return
    case 'fault-ended':
      state.faults = state.faults.filter(one => one !== fact.fault)
      if (state.faults.length > 0) return
      state.calmMs = fact.atMs
      settle(state, fact.atMs)
      return
    default:
  }
}

/** Mean time from the making of an operation until every node has applied it. */
const spreading: Metric = {
  title: english.metrics.spreading,
  unit: 'ms',
  init,
  fold,
  ...summed(
    ({ spread, spreadMs }: State) => ({ spread, spreadMs }),
    ({ spread, spreadMs }) => (spread === 0 ? null : Math.round(spreadMs / spread)),
  ),
  objective: { atMost: 60_000 },
}

/** Messages with operations for each operation that was placed. */
const messages: Metric = {
  title: english.metrics.messages,
  unit: 'count',
  init,
  fold,
  ...summed(
    ({ sent, placed }: State) => ({ sent, placed }),
    ({ sent, placed }) => (placed === 0 ? null : Math.round((sent * 10) / placed) / 10),
  ),
  objective: null,
}

/** Of the pairs that customers asked about, how many were called concurrent. */
const concurrent: Metric = {
  title: english.metrics.concurrent,
  unit: 'percent',
  init,
  fold,
  ...summed(
    (state: State) => ({ called: state.concurrent, asked: state.relations }),
    ({ called, asked }) => (asked === 0 ? null : Math.round((100 * called) / asked)),
  ),
  objective: null,
}

/**
 * Liveness: from the last heal until every operation made before it has been applied everywhere. Nothing to say while
 * something is broken.
 */
const settled: Metric = {
  title: english.metrics.settled,
  unit: 'ms',
  init,
  fold,
  value(raw, nowMs) {
    const { calmMs, settledMs } = raw as State
    if (calmMs === null) return null
    if (settledMs !== null) return settledMs - calmMs
    return nowMs - calmMs > 120_000 ? nowMs - calmMs : null
  },
  objective: { atMost: 60_000 },
  percentileBounds: [
    { percent: 90, atMost: 40_000 },
    { percent: 99, atMost: 60_000 },
    { percent: 100, atMost: 120_000 },
  ],
}

export const metrics = { spreading, settled, messages, concurrent } as const satisfies { [id: string]: Metric }
