import { texts } from '#text/lesson/sheets/time-budget'
import type { TimeBudgetText } from '#text/lesson/sheets/time-budget'
import { hasContent } from '../prose.ts'
import { atLeastCriterion } from '../worksheet.ts'
import type { Worksheet } from '../worksheet.ts'
import { LATE_ONE_IN, toPerMille, isRareEnough, budgetTotalsOf } from './budget.ts'
import { EMPTY_STEP, STEP_COUNT_RANGE, answersSchema, prefillSchema } from './schema.ts'
import type { Answers, Prefill } from './schema.ts'
import { slowestRequest } from './critical-path.ts'

/** Worksheet: set a latency budget for the steps of one request, and improve the worst step. */
export const timeBudgetWorksheet: Worksheet<Prefill, Answers, TimeBudgetText> = {
  id: 'time-budget',
  prefillSchema,
  answersSchema,
  examplePrefill: {
    node: 'C',
    atMs: 72_000,
    steps: [
      { kind: 'wait', ms: 2_000, node: 'C' },
      { kind: 'question', ms: 2_600, node: 'A', packet: { family: 'ask' } },
      { kind: 'wait', ms: 8_400, node: 'A' },
      { kind: 'answer', ms: 3_100, node: 'A', packet: { family: 'answer' } },
      { kind: 'wait', ms: 1_500, node: 'C' },
    ],
  },
  prefill: slowestRequest,
  blank: () => ({
    objectiveMs: null,
    steps: Array.from({ length: STEP_COUNT_RANGE.min }, () => ({ ...EMPTY_STEP })),
    worst: null,
    change: '',
  }),
  evaluate(_prefill, { objectiveMs, steps, worst, change }) {
    const totals = budgetTotalsOf(steps)
    const limited = steps.filter(({ name, limitMs }) => hasContent(name) && limitMs !== null)
    return [
      atLeastCriterion('steps', limited.length, STEP_COUNT_RANGE.min, 'minimum'),
      atLeastCriterion('change', Number(hasContent(change)), 1, 'minimum'),
      {
        code: 'limits',
        actual: totals.limitMs ?? 0,
        required: objectiveMs ?? 0,
        isMet: totals.limitMs !== null && totals.limitMs <= (objectiveMs ?? 0),
        level: 'target',
      },
      {
        code: 'late',
        actual: totals.lateShare === null ? 0 : toPerMille(totals.lateShare),
        required: toPerMille(1 / LATE_ONE_IN),
        isMet: totals.lateShare !== null && isRareEnough(totals.lateShare),
        level: 'target',
      },
      atLeastCriterion('worst', Number(worst !== null && totals.worst.includes(worst)), 1, 'target'),
    ]
  },
  text: texts,
  exampleAnswers: ({ steps, change }) => ({
    objectiveMs: 250,
    steps: [
      { name: steps.network, limitMs: 80, lateOneIn: 1_000, calls: null },
      { name: steps.server, limitMs: 20, lateOneIn: 1_000, calls: null },
      { name: steps.database, limitMs: 100, lateOneIn: 500, calls: null },
      { name: steps.caches, limitMs: 50, lateOneIn: 1_000, calls: 3 },
    ],
    worst: 3,
    change,
  }),
}
