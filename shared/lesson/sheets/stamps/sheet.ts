import { isWritten } from '../prose.ts'
import { atLeast } from '../worksheet.ts'
import type { Worksheet } from '../worksheet.ts'
import type { TimestampsText } from './en.ts'
import { fourRequests } from './four-requests.ts'
import { PAIRS, REQUESTS, hasVector } from './history.ts'
import { judge, pointsOf } from './judge.ts'
import { answersShape, givenShape } from './shape.ts'
import type { Answers, Given } from './shape.ts'

const events = (...all: (readonly [lane: number, request: number])[]): Given['events'] =>
  all.map(([lane, request]) => ({ lane, request }))

/**
 * Worksheet: compute Lamport and vector clocks for four requests. Students see the correct answers only with their
 * grade.
 */
export const stamps: Worksheet<Given, Answers, TimestampsText> = {
  id: 'stamps',
  givenShape,
  answersShape,
  exampleGiven: {
    nodes: ['A', 'B', 'C'],
    verbs: ['create', 'pay', 'ship', 'cancel'],
    events: events([0, 0], [1, 0], [2, 0], [1, 1], [2, 1], [2, 2], [0, 3]),
    order: 1,
    stampedAtMs: [10_000, 22_000, 35_000, 37_000],
  },
  practiceGiven: {
    nodes: ['A', 'B', 'C'],
    verbs: ['create', 'pay', 'cancel', 'ship'],
    events: events([1, 0], [0, 0], [2, 0], [0, 1], [2, 2], [1, 1], [1, 3]),
    order: 2,
    stampedAtMs: [10_000, 22_000, 23_000, 35_000],
  },
  given: fourRequests,
  blank: ({ nodes, verbs }) => ({
    stamps: verbs.map(() => ({ clock: null, vector: nodes.map(() => null) })),
    concurrent: PAIRS.map(() => false),
    note: '',
  }),
  count: (_given, { stamps: written, concurrent, note }) => [
    atLeast('clocks', written.filter(({ clock }) => clock !== null).length, REQUESTS, 'minimum'),
    atLeast('vectors', written.filter(hasVector).length, REQUESTS, 'target'),
    atLeast('pairs', concurrent.filter(isMarked => isMarked).length, 1, 'target'),
    atLeast('note', Number(isWritten(note)), 1, 'excellent'),
  ],
  check(given, { stamps: written, concurrent }) {
    const judged = judge(given, written, concurrent)
    const { earned, of } = pointsOf(judged)
    return [atLeast('grow', Number(judged.doClocksGrow), 1, 'minimum'), atLeast('points', earned, of, 'target')]
  },
  text: { en: () => import('./en.ts'), es: () => import('./es.ts') },
}
