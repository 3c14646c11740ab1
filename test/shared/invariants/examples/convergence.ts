import { appliedEverywhere, mergeLaws, strongConvergence } from '#shared/invariants/index.ts'
import type { Merge } from '#shared/invariants/replication/merge-laws.ts'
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
  ...(change === 'made' ? { after: [], held: false } : {}),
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

const defeats: { readonly [hand: string]: string } = { rock: 'scissors', paper: 'rock', scissors: 'paper' }
const merges: { readonly [by: string]: Merge } = {
  maximum: (left, right) => Math.max(Number(left), Number(right)),
  sum: (left, right) => Number(left) + Number(right),
  newcomer: (_left, right) => right,
  // Commutative and idempotent, but not associative: the three values form a cycle.
  winner: (left, right) => (defeats[String(left)] === right ? left : right),
}
const merged = (by: string, left: string | number, right: string | number) => ({
  shows: 'merged',
  node: 'A',
  by,
  left,
  right,
})
const sums: Step[] = [
  { atMs: 1_000, node: 'A', note: merged('maximum', 2, 1) },
  { atMs: 2_000, node: 'A', note: merged('sum', 2, 3) },
]
const hands: Step[] = [
  { atMs: 1_000, node: 'A', note: merged('winner', 'rock', 'paper') },
  { atMs: 2_000, node: 'A', note: merged('winner', 'paper', 'rock') },
  { atMs: 3_000, node: 'A', note: merged('winner', 'scissors', 'rock') },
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
  example(
    'merge-laws',
    'a sum counts twice',
    mergeLaws(noteExtractor('merged'), merges),
    sums,
    replaceStep(sums, 1, { atMs: 2_000, node: 'A', note: merged('maximum', 2, 3) }),
  ),
  example(
    'merge-laws',
    'whoever comes last wins',
    mergeLaws(noteExtractor('merged'), merges),
    [{ atMs: 1_000, node: 'A', note: merged('newcomer', 2, 3) }],
    [{ atMs: 1_000, node: 'A', note: merged('newcomer', 3, 3) }],
  ),
  example(
    'merge-laws',
    'three states go round in a circle',
    mergeLaws(noteExtractor('merged'), merges),
    hands,
    replaceStep(hands, 2, { atMs: 3_000, node: 'A', note: merged('winner', 'rock', 'rock') }),
  ),
]
