import { appliedEverywhere, strongConvergence } from '#shared/invariants/index.ts'
import { example, replaceStep } from '../example.ts'
import { noteExtractor } from '../scripted-run.ts'
import type { Step } from '../scripted-run.ts'

const replica = (
  node: string,
  updates: string[],
  state: readonly (string | number)[] | { [name: string]: number },
) => ({ shows: 'replica', node, updates, state })
const arrivals: Step[] = [
  { atMs: 1_000, node: 'A', note: replica('A', ['add x'], ['x']) },
  { atMs: 2_000, node: 'B', note: replica('B', ['add y'], ['y']) },
  { atMs: 3_000, node: 'A', note: replica('A', ['add x', 'add y'], ['x', 'y']) },
  { atMs: 4_000, node: 'B', note: replica('B', ['add y', 'add x'], ['y', 'x']) },
]
/** Key order is irrelevant, and a duplicate update must count once. */
const counted: Step[] = [
  { atMs: 1_000, node: 'A', note: replica('A', ['+1'], { likes: 1, posts: 2 }) },
  { atMs: 2_000, node: 'B', note: replica('B', ['+1'], { posts: 2, likes: 1 }) },
  { atMs: 3_000, node: 'A', note: replica('A', ['+1', '+1'], { likes: 2, posts: 2 }) },
]

const delivery = (change: 'made' | 'applied', node: string, operation: string) => ({
  shows: 'delivery',
  change,
  node,
  operation,
})
/** B is partitioned while x is created, and applies it after the heal. */
const partitioned: Step[] = [
  { atMs: 1_000, fault: 'f', type: 'partition', params: { side: ['B'] }, durationMs: 10_000 },
  { atMs: 2_000, node: 'A', note: delivery('made', 'A', 'x') },
  { atMs: 3_000, node: 'C', note: delivery('applied', 'C', 'x') },
  { atMs: 40_000, node: 'B', note: delivery('applied', 'B', 'x') },
]
/** A run without faults, in which every node applies x. */
const faultFree: Step[] = [
  { atMs: 2_000, node: 'A', note: delivery('made', 'A', 'x') },
  { atMs: 3_000, node: 'C', note: delivery('applied', 'C', 'x') },
  { atMs: 4_000, node: 'B', note: delivery('applied', 'B', 'x') },
]

export const convergence = [
  example(
    'strong-convergence',
    'what came in another order gives another state',
    strongConvergence(noteExtractor('replica')),
    arrivals,
    replaceStep(arrivals, 3, { atMs: 4_000, node: 'B', note: replica('B', ['add y', 'add x'], ['x', 'y']) }),
  ),
  example(
    'strong-convergence',
    'what comes twice counts twice',
    strongConvergence(noteExtractor('replica')),
    counted,
    replaceStep(counted, 2, { atMs: 3_000, node: 'A', note: replica('A', ['+1', '+1'], { likes: 1, posts: 2 }) }),
  ),
  example(
    'applied-everywhere',
    'nobody tells who was cut off',
    appliedEverywhere(noteExtractor('delivery'), 30_000),
    replaceStep(partitioned, 3, null),
    partitioned,
    { untilMs: 60_000 },
  ),
  example(
    'applied-everywhere',
    'one node is told nothing',
    appliedEverywhere(noteExtractor('delivery'), 30_000),
    replaceStep(faultFree, 2, null),
    faultFree,
    { untilMs: 60_000 },
  ),
]
