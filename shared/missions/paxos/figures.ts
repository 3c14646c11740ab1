import { summed } from '../summed.ts'
import type { Metric } from '../../sim/model/metric.ts'
import type { SimMs } from '../../sim/model/types.ts'
import { english } from './words/en.ts'

type Counts = { tries: number; answered: number; left: number }

const counting: Pick<Metric, 'init' | 'fold'> = {
  init: (): Counts => ({ tries: 0, answered: 0, left: 0 }),
  fold(state: Counts, fact) {
    if (fact.kind === 'acted' && (fact.action.kind === 'prepare' || fact.action.kind === 'again')) state.tries++
    if (fact.kind === 'replied') state.answered++
    if (fact.kind === 'expired') state.left++
  },
}

/** What duels cost: numbers used for each customer who was answered or left. */
const tries: Metric = {
  title: english.metrics.tries,
  unit: 'count',
  ...counting,
  ...summed(
    (state: Counts) => ({ ...state }),
    ({ tries: used, answered, left }) =>
      answered + left === 0 ? null : Math.round((used * 10) / (answered + left)) / 10,
  ),
  objective: { atMost: 2 },
}

const inTime: Metric = {
  title: english.metrics['in-time'],
  unit: 'percent',
  ...counting,
  ...summed(
    (state: Counts) => ({ ...state }),
    ({ answered, left }) => (answered + left === 0 ? null : Math.round((answered * 100) / (answered + left))),
  ),
  objective: { atLeast: 75 },
}

interface Recovery {
  faults: string[]
  /** Customers who wait now. */
  waiting: number[]
  /** For how long somebody waited since the last heal, counted until `countedMs`. */
  waitedMs: number
  countedMs: SimMs
  isServed: boolean
}

const waitedAt = ({ waiting, waitedMs, countedMs, isServed }: Recovery, nowMs: SimMs): number =>
  isServed || waiting.length === 0 ? waitedMs : waitedMs + nowMs - countedMs

/** Liveness: from the last heal to the first answer, without the time in which no customer waits. */
const recovery: Metric = {
  title: english.metrics.recovery,
  unit: 'ms',
  init: (): Recovery => ({ faults: [], waiting: [], waitedMs: 0, countedMs: 0, isServed: false }),
  fold(state: Recovery, fact) {
    if (fact.kind === 'fault-started' || fact.kind === 'fault-ended') {
      const others = state.faults.filter(one => one !== fact.fault)
      const faults = fact.kind === 'fault-started' ? [...others, fact.fault] : others
      Object.assign(state, { faults, waitedMs: 0, countedMs: fact.atMs, isServed: false })
    }
    if (fact.kind !== 'requested' && fact.kind !== 'replied' && fact.kind !== 'expired') return
    state.waitedMs = waitedAt(state, fact.atMs)
    state.countedMs = fact.atMs
    state.waiting = state.waiting.filter(one => one !== fact.customer)
    if (fact.kind === 'requested') state.waiting.push(fact.customer)
    if (fact.kind === 'replied') state.isServed = true
  },
  value: (state: Recovery, nowMs) => (state.faults.length > 0 || !state.isServed ? null : waitedAt(state, nowMs)),
  objective: { atMost: 60_000 },
  percentileBounds: [
    { percent: 90, atMost: 60_000 },
    { percent: 100, atMost: 120_000 },
  ],
}

export const metrics = { 'in-time': inTime, tries, recovery } as const satisfies { [id: string]: Metric }
