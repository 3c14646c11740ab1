import { addTime, newSteps, percentileMs } from '../../percentiles.ts'
import type { Steps } from '../../percentiles.ts'
import { recovery } from '../../recovery.ts'
import { summed } from '../../summed.ts'
import type { Fact } from '../../../sim/model/facts.ts'
import type { Figure } from '../../../sim/model/figure.ts'
import { BUDGET_MS, DEADLINE_MS } from '../timings.ts'
import { english } from '../words/en.ts'

/** A customer who left has waited too: to leave them out would make the worst cluster look the best. */
const p99: Figure = {
  title: english.figures.p99,
  unit: 'ms',
  init: newSteps,
  fold(steps, fact) {
    if (fact.kind === 'replied') addTime(steps as Steps, fact.tookMs)
    if (fact.kind === 'expired') addTime(steps as Steps, DEADLINE_MS)
  },
  // No sums: the last two minutes have too few pages for a p99.
  value: steps => percentileMs(steps as Steps, 99),
  objective: { atMost: BUDGET_MS },
}

type Counts = { above: number; below: number }

/** How many facts of one sort there are for each of another, to a tenth. */
const ratio = (
  unit: 'count' | 'percent',
  isAbove: (fact: Fact) => boolean,
  isBelow: (fact: Fact) => boolean,
): Omit<Figure, 'title' | 'objective'> => ({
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

/** The tail, and the price of each thing that shortens it. */
export const figures = {
  p99,
  asks: {
    title: english.figures.asks,
    ...ratio('count', sends('get'), ({ kind }) => kind === 'requested'),
    objective: { atMost: 5 },
  },
  degraded: { title: english.figures.degraded, ...ratio('percent', isDegraded, isAnswer), objective: null },
  'turned-away': {
    title: english.figures['turned-away'],
    ...ratio('percent', sends('busy'), sends('get')),
    objective: null,
  },
  recovery: recovery(english.figures.recovery, ({ kind }) => kind === 'whole', [
    { percent: 90, atMost: 60_000 },
    { percent: 100, atMost: 120_000 },
  ]),
} as const satisfies { [id: string]: Figure }
