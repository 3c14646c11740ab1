import type { Fact } from '../../sim/model/facts.ts'
import type { Metric } from '../../sim/model/metric.ts'
import type { NodeId, SimMs } from '../../sim/model/types.ts'
import { addTime, newSteps, percentileMs } from '../percentiles.ts'
import type { Steps } from '../percentiles.ts'
import { summed } from '../summed.ts'
import { RANGES, rangeOf } from './state.ts'
import type { Operation, Range, Reply } from './types.ts'
import { english } from './words/en.ts'
import { workload } from './workload.ts'

/** How long customers wait. One who leaves without an answer has waited until the deadline. */
const p95: Metric = {
  title: english.metrics.p95,
  unit: 'ms',
  init: newSteps,
  fold(took: Steps, fact: Fact) {
    if (fact.kind === 'replied') addTime(took, fact.tookMs)
    if (fact.kind === 'expired') addTime(took, workload.deadlineMs)
  },
  ...summed(
    ({ of, count }: Steps) => ({ ...of, count }),
    ({ count, ...of }) => percentileMs({ count, of }, 95),
  ),
  objective: { atMost: 16_000 },
}

type Answers = { [node: NodeId]: number }

/** The share of all answers that the busiest desk gave. */
const busiest: Metric = {
  title: english.metrics.busiest,
  unit: 'percent',
  init: () => ({}),
  fold(answers: Answers, fact: Fact) {
    if (fact.kind === 'replied') answers[fact.node] = (answers[fact.node] ?? 0) + 1
  },
  ...summed(
    (answers: Answers) => ({ ...answers }),
    answers => {
      const counts = Object.values(answers)
      const all = counts.reduce((sum, count) => sum + count, 0)
      return all === 0 ? null : Math.round((100 * Math.max(...counts)) / all)
    },
  ),
  objective: null,
}

type Hops = { customers: number; hops: number }

/** How often a customer is sent on, on average. */
const hops: Metric = {
  title: english.metrics.hops,
  unit: 'count',
  init: (): Hops => ({ customers: 0, hops: 0 }),
  fold(state: Hops, fact: Fact) {
    if (fact.kind === 'requested' && fact.hop === 0) state.customers++
    if (fact.kind === 'redirected') state.hops++
  },
  ...summed(
    (state: Hops) => ({ ...state }),
    sums => (sums.customers === 0 ? null : Math.round((10 * sums.hops) / sums.customers) / 10),
  ),
  objective: null,
}

interface Recovery {
  faults: string[]
  /** Since when nothing is broken; null while something is. */
  calmMs: SimMs | null
  /** The range for which each customer waits, if that range has not answered since then. */
  waiting: { [client: number]: Range }
  /** How long each range kept somebody waiting before its first answer, counted until `countedMs`. */
  waitedMs: number[]
  countedMs: SimMs
  answered: Range[]
}
const calmSince = (calmMs: SimMs | null): Omit<Recovery, 'faults'> => ({
  calmMs,
  waiting: {},
  waitedMs: RANGES.map(() => 0),
  countedMs: 0,
  answered: [],
})

const waitedAt = ({ waiting, waitedMs, countedMs }: Recovery, nowMs: SimMs): number[] =>
  waitedMs.map((ms, range) => (Object.values(waiting).includes(range) ? ms + nowMs - countedMs : ms))

/**
 * Liveness: after the last heal, the longest that any range kept customers waiting before its first answer. Time in
 * which nobody wants a range is not its fault: at L0 the next customer for it may come two minutes later.
 */
const recovery: Metric = {
  title: english.metrics.recovery,
  unit: 'ms',
  init: (): Recovery => ({ faults: [], ...calmSince(0) }),
  fold(state: Recovery, fact: Fact) {
    if (fact.kind === 'fault-started') Object.assign(state, calmSince(null), { faults: [...state.faults, fact.fault] })
    if (fact.kind === 'fault-ended') {
      state.faults = state.faults.filter(one => one !== fact.fault)
      if (state.faults.length === 0) state.calmMs = fact.atMs
    }
    if (state.calmMs === null || state.answered.length === RANGES.length) return
    if (fact.kind !== 'requested' && fact.kind !== 'replied' && fact.kind !== 'expired') return
    state.waitedMs = waitedAt(state, fact.atMs)
    state.countedMs = fact.atMs
    delete state.waiting[fact.customer]
    if (fact.kind === 'expired') return
    const range = rangeOf((fact.kind === 'replied' ? fact.reply : fact.operation) as Operation | Reply)
    if (state.answered.includes(range)) return
    if (fact.kind === 'requested') state.waiting[fact.customer] = range
    else {
      state.answered.push(range)
      state.waiting = Object.fromEntries(Object.entries(state.waiting).filter(([, wanted]) => wanted !== range))
    }
  },
  value: (state: Recovery, nowMs) =>
    state.calmMs === null || state.answered.length === 0 ? null : Math.max(...waitedAt(state, nowMs)),
  objective: { atMost: 60_000 },
  percentileBounds: [
    { percent: 90, atMost: 30_000 },
    { percent: 99, atMost: 60_000 },
    { percent: 100, atMost: 120_000 },
  ],
}

export const metrics = { p95, busiest, hops, recovery } as const satisfies { [id: string]: Metric }
