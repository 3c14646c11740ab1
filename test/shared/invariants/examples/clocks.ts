import { clockCondition, vectorExactness } from '#shared/invariants/index.ts'
import { example, replaceStep } from '../example.ts'
import { noteExtractor } from '../scripted-run.ts'
import type { Step } from '../scripted-run.ts'

const lamportEvent = (node: string, name: string, after: string[], clock: number) => ({
  shows: 'stamped',
  node,
  name,
  after,
  clock,
})
/**
 * Two concurrent events have equal timestamps, which is allowed. Then B applies A's operation without taking the
 * maximum of the clocks.
 */
const orders: Step[] = [
  { atMs: 1_000, node: 'A', note: lamportEvent('A', 'create 1', [], 1) },
  { atMs: 2_000, node: 'B', note: lamportEvent('B', 'create 2', [], 1) },
  { atMs: 3_000, node: 'A', note: lamportEvent('A', 'pay 1', [], 5) },
  { atMs: 4_000, node: 'C', note: lamportEvent('C', 'apply pay 1', ['pay 1'], 6) },
  { atMs: 5_000, node: 'B', note: lamportEvent('B', 'apply pay 1', ['pay 1'], 2) },
]

const vectorEvent = (node: string, name: string, after: string[], vector: number[]) => ({
  shows: 'vectored',
  node,
  name,
  after,
  vector,
})
/** A correct run. The examples make B omit an entry of the vector it received, or raise one too far. */
const vectors: Step[] = [
  { atMs: 1_000, node: 'A', note: vectorEvent('A', 'create', [], [1, 0, 0]) },
  { atMs: 2_000, node: 'A', note: vectorEvent('A', 'pay', [], [2, 0, 0]) },
  { atMs: 3_000, node: 'C', note: vectorEvent('C', 'ship', [], [0, 0, 1]) },
  { atMs: 4_000, node: 'B', note: vectorEvent('B', 'apply create', ['create'], [1, 1, 0]) },
]

export const clocks = [
  example(
    'clock-condition',
    'a node does not take the maximum',
    clockCondition(noteExtractor('stamped')),
    orders,
    replaceStep(orders, 4, { atMs: 5_000, node: 'B', note: lamportEvent('B', 'apply pay 1', ['pay 1'], 6) }),
  ),
  example(
    'clock-condition',
    'a crash sets a clock back to the stamp it had',
    clockCondition(noteExtractor('stamped')),
    [
      ...orders.slice(0, 3),
      { atMs: 3_500, fault: 'f', type: 'crash', params: { nodes: ['A'] }, durationMs: 1_000 },
      { atMs: 6_000, node: 'A', note: lamportEvent('A', 'cancel 1', [], 5) },
    ],
    [
      ...orders.slice(0, 3),
      { atMs: 3_500, fault: 'f', type: 'crash', params: { nodes: ['A'] }, durationMs: 1_000 },
      { atMs: 6_000, node: 'A', note: lamportEvent('A', 'cancel 1', [], 6) },
    ],
  ),
  example(
    'vector-exactness',
    'a node takes nothing over',
    vectorExactness(noteExtractor('vectored')),
    replaceStep(vectors, 3, { atMs: 4_000, node: 'B', note: vectorEvent('B', 'apply create', ['create'], [0, 1, 0]) }),
    vectors,
  ),
  example(
    'vector-exactness',
    'a node invariants to know more than it was told',
    vectorExactness(noteExtractor('vectored')),
    replaceStep(vectors, 3, { atMs: 4_000, node: 'B', note: vectorEvent('B', 'apply create', ['create'], [2, 1, 0]) }),
    vectors,
  ),
  example(
    'vector-exactness',
    'a node invariants to know what is made only later',
    vectorExactness(noteExtractor('vectored')),
    [
      ...replaceStep(vectors, 3, {
        atMs: 4_000,
        node: 'B',
        note: vectorEvent('B', 'apply create', ['create'], [3, 1, 0]),
      }).slice(2),
      { atMs: 5_000, node: 'A', note: vectorEvent('A', 'cancel', [], [3, 0, 0]) },
    ],
    [...vectors.slice(2), { atMs: 5_000, node: 'A', note: vectorEvent('A', 'cancel', [], [3, 0, 0]) }],
  ),
]
