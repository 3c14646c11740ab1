import { recovery } from '../../recovery.ts'
import { summed } from '../../summed.ts'
import type { Fact } from '../../../sim/model/facts.ts'
import type { Metric } from '../../../sim/model/metric.ts'
import { BUDGET_MS, hasSliders } from '../timings.ts'
import { english } from '../words/en.ts'
import { P99_PAGES_MIN, foldTail, newTail, tailOf } from './tail.ts'
import type { TailState } from './tail.ts'

type Tuning = { tail: TailState | null }

/**
 * The p99 that the histogram shows, so that settings which were given up are not held against a cluster. Below L3 it
 * has no value: desks are slower there, and pages too few.
 */
const p99: Metric = {
  title: english.metrics.p99,
  unit: 'ms',
  init: ({ timings }): Tuning => ({ tail: hasSliders(timings) ? newTail() : null }),
  fold({ tail }: Tuning, fact) {
    if (tail !== null) foldTail(tail, fact)
  },
  value({ tail }: Tuning) {
    const now = tail === null ? null : tailOf(tail).now
    return now === null || now.pages < P99_PAGES_MIN ? null : now.p99Ms
  },
  objective: { atMost: BUDGET_MS },
}

const sinceHeal = recovery(english.metrics.recovery, ({ kind }) => kind === 'whole', [
  { percent: 90, atMost: 60_000 },
  { percent: 100, atMost: 120_000 },
])
type Heals = { latest: object; earlierMs: number | null }

/** At L3 a fault begins every few real seconds, so the last value stays until there is another. */
const lastRecovery: Metric = {
  ...sinceHeal,
  init: (cluster): Heals => ({ latest: sinceHeal.init(cluster), earlierMs: null }),
  fold(state: Heals, fact) {
    if (fact.kind === 'fault-started') state.earlierMs = lastRecovery.value(state, fact.atMs)
    sinceHeal.fold(state.latest, fact)
  },
  value: ({ latest, earlierMs }: Heals, nowMs) => sinceHeal.value(latest, nowMs) ?? earlierMs,
}

type Counts = { above: number; below: number }

/** How many facts of one sort there are for each of another, to a tenth. */
const ratio = (
  unit: 'count' | 'percent',
  isAbove: (fact: Fact) => boolean,
  isBelow: (fact: Fact) => boolean,
): Omit<Metric, 'title' | 'objective'> => ({
  unit,
  init: (): Counts => ({ above: 0, below: 0 }),
  fold(state, fact) {
    if (isAbove(fact)) (state as Counts).above++
    if (isBelow(fact)) (state as Counts).below++
  },
  ...summed(
    (counts: Counts) => ({ ...counts }),
    ({ above, below }) => (below === 0 ? null : Math.round((above * (unit === 'percent' ? 1_000 : 10)) / below) / 10),
  ),
})

const sends = (kind: string) => (fact: Fact) => fact.kind === 'sent' && fact.body.kind === kind
const isAnswer = (fact: Fact): boolean => fact.kind === 'replied'
const isDegraded = (fact: Fact): boolean => fact.kind === 'replied' && fact.reply.kind === 'degraded'

/** The objective that every level can meet. Like the histogram beside it, it begins anew with each setting. */
const inBudget: Metric = {
  title: english.metrics['in-budget'],
  unit: 'percent',
  init: (): Counts => ({ above: 0, below: 0 }),
  fold(counts: Counts, fact) {
    if (fact.kind === 'chosen') counts.above = counts.below = 0
    if (fact.kind === 'replied' && fact.reply.kind === 'whole' && fact.tookMs <= BUDGET_MS) counts.above++
    if (fact.kind === 'replied' || fact.kind === 'expired') counts.below++
  },
  value: ({ above, below }: Counts) => (below === 0 ? null : Math.round((above * 1_000) / below) / 10),
  objective: { atLeast: 80 },
}

/** The tail, and the price of each thing that shortens it. */
export const metrics = {
  p99,
  'in-budget': inBudget,
  asks: {
    title: english.metrics.asks,
    ...ratio('count', sends('get'), ({ kind }) => kind === 'requested'),
    objective: { atMost: 5 },
  },
  degraded: { title: english.metrics.degraded, ...ratio('percent', isDegraded, isAnswer), objective: null },
  'turned-away': {
    title: english.metrics['turned-away'],
    ...ratio('percent', sends('busy'), sends('get')),
    objective: null,
  },
  recovery: lastRecovery,
} as const satisfies { [id: string]: Metric }
