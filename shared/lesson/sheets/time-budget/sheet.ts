import { isWritten } from '../prose.ts'
import { atLeast } from '../worksheet.ts'
import type { Worksheet } from '../worksheet.ts'
import { LATE_ONE_IN, inThousand, isRareEnough, sumsOf } from './budget.ts'
import type { TimeBudgetText } from './en.ts'
import { EMPTY_STEP, STEPS, answersShape, givenShape } from './shape.ts'
import type { Answers, Given } from './shape.ts'
import { slowestRequest } from './slowest.ts'

/** Worksheet: set a latency budget for the steps of one request, and improve the worst step. */
export const timeBudget: Worksheet<Given, Answers, TimeBudgetText> = {
  id: 'time-budget',
  givenShape,
  answersShape,
  exampleGiven: {
    node: 'C',
    atMs: 72_000,
    steps: [
      { kind: 'wait', ms: 2_000, node: 'C' },
      { kind: 'question', ms: 2_600, node: 'A', packet: { family: 'ask', letter: 'Q' } },
      { kind: 'wait', ms: 8_400, node: 'A' },
      { kind: 'answer', ms: 3_100, node: 'A', packet: { family: 'answer', letter: 'V' } },
      { kind: 'wait', ms: 1_500, node: 'C' },
    ],
  },
  given: slowestRequest,
  blank: () => ({
    objectiveMs: null,
    steps: Array.from({ length: STEPS.min }, () => ({ ...EMPTY_STEP })),
    worst: null,
    change: '',
  }),
  count(_given, { objectiveMs, steps, worst, change }) {
    const sums = sumsOf(steps)
    const limited = steps.filter(({ name, limitMs }) => isWritten(name) && limitMs !== null)
    return [
      atLeast('steps', limited.length, STEPS.min, 'minimum'),
      atLeast('change', Number(isWritten(change)), 1, 'minimum'),
      {
        code: 'limits',
        have: sums.limitMs ?? 0,
        want: objectiveMs ?? 0,
        isMet: sums.limitMs !== null && sums.limitMs <= (objectiveMs ?? 0),
        level: 'target',
      },
      {
        code: 'late',
        have: sums.lateShare === null ? 0 : inThousand(sums.lateShare),
        want: inThousand(1 / LATE_ONE_IN),
        isMet: sums.lateShare !== null && isRareEnough(sums.lateShare),
        level: 'target',
      },
      atLeast('worst', Number(worst !== null && sums.worst.includes(worst)), 1, 'target'),
    ]
  },
  text: { en: () => import('./en.ts'), es: () => import('./es.ts') },
}
