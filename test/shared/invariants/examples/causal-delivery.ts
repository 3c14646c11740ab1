import { causalDelivery } from '#shared/invariants/index.ts'
import { example, replaceStep } from '../example.ts'
import { noteExtractor } from '../scripted-run.ts'
import type { Step } from '../scripted-run.ts'

const created = (node: string, operation: string) => ({ shows: 'delivery', change: 'made', node, operation })
const applied = (node: string, operation: string) => ({ shows: 'delivery', change: 'applied', node, operation })
/** The cancellation overtakes the order that it cancels. */
const overtakes: Step[] = [
  { atMs: 1_000, node: 'A', note: created('A', 'create') },
  { atMs: 2_000, node: 'B', note: applied('B', 'create') },
  { atMs: 3_000, node: 'B', note: created('B', 'cancel') },
  { atMs: 4_000, node: 'B', note: applied('B', 'create') },
  { atMs: 5_000, node: 'C', note: applied('C', 'cancel') },
  { atMs: 6_000, node: 'C', note: applied('C', 'create') },
]
/** One node creates two orders, with a crash in between. */
const inOrder: Step[] = [
  { atMs: 1_000, node: 'A', note: created('A', 'create 1') },
  { atMs: 2_000, fault: 'f', type: 'crash', params: { nodes: ['A'] }, durationMs: 1_000 },
  { atMs: 4_000, node: 'A', note: created('A', 'create 2') },
  { atMs: 5_000, node: 'B', note: applied('B', 'create 1') },
  { atMs: 6_000, node: 'B', note: applied('B', 'create 2') },
]

export const causal = [
  example(
    'causal-delivery',
    'a cancellation overtakes what it cancels',
    causalDelivery(noteExtractor('delivery')),
    overtakes,
    replaceStep(overtakes, 1, null),
  ),
  example(
    'causal-delivery',
    'what one node made before is left out',
    causalDelivery(noteExtractor('delivery')),
    replaceStep(inOrder, 3, null),
    inOrder,
  ),
]
