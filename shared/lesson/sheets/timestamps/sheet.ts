import { texts } from '#text/lesson/sheets/timestamps'
import type { TimestampsText } from '#text/lesson/sheets/timestamps'
import { hasContent } from '../prose.ts'
import { atLeastCriterion } from '../worksheet.ts'
import type { Worksheet } from '../worksheet.ts'
import { selectFourRequests } from './four-requests.ts'
import { PAIRS, REQUEST_COUNT, hasVector } from './history.ts'
import { checkTimestamps, pointsOf } from './check-answers.ts'
import { answersSchema, prefillSchema, EXAMPLE_SOLUTION } from './schema.ts'
import type { Answers, Prefill } from './schema.ts'

const events = (...all: (readonly [lane: number, request: number])[]): Prefill['events'] =>
  all.map(([lane, request]) => ({ lane, request }))

/**
 * Worksheet: compute Lamport and vector clocks for four requests. Students see the correct answers only with their
 * grade.
 */
export const timestampsWorksheet: Worksheet<Prefill, Answers, TimestampsText> = {
  id: 'stamps',
  prefillSchema,
  answersSchema,
  examplePrefill: {
    nodes: ['A', 'B', 'C'],
    verbs: ['create', 'pay', 'ship', 'cancel'],
    events: events([0, 0], [1, 0], [2, 0], [1, 1], [2, 1], [2, 2], [0, 3]),
    order: 1,
    createdAtMs: [10_000, 22_000, 35_000, 37_000],
  },
  practicePrefill: {
    nodes: ['A', 'B', 'C'],
    verbs: ['create', 'pay', 'cancel', 'ship'],
    events: events([1, 0], [0, 0], [2, 0], [0, 1], [2, 2], [1, 1], [1, 3]),
    order: 2,
    createdAtMs: [10_000, 22_000, 23_000, 35_000],
  },
  prefill: selectFourRequests,
  blank: ({ nodes, verbs }) => ({
    timestamps: verbs.map(() => ({ clock: null, vector: nodes.map(() => null) })),
    concurrent: PAIRS.map(() => false),
    note: '',
  }),
  evaluate: (_prefill, { timestamps: entered, concurrent, note }) => [
    atLeastCriterion('clocks', entered.filter(({ clock }) => clock !== null).length, REQUEST_COUNT, 'minimum'),
    atLeastCriterion('vectors', entered.filter(hasVector).length, REQUEST_COUNT, 'target'),
    atLeastCriterion('pairs', concurrent.filter(isSelected => isSelected).length, 1, 'target'),
    atLeastCriterion('note', Number(hasContent(note)), 1, 'excellent'),
  ],
  check(prefill, { timestamps: entered, concurrent }) {
    const result = checkTimestamps(prefill, entered, concurrent)
    const { earned, of } = pointsOf(result)
    return [
      atLeastCriterion('grow', Number(result.meetsClockCondition), 1, 'minimum'),
      atLeastCriterion('points', earned, of, 'target'),
    ]
  },
  text: texts,
  exampleAnswers: ({ note }) => ({ ...EXAMPLE_SOLUTION, note }),
}
