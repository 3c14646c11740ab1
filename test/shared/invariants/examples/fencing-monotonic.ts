import { fencingMonotonic } from '#shared/invariants/index.ts'
import { example, replaceStep } from '../example.ts'
import { noteExtractor } from '../scripted-run.ts'
import type { Step } from '../scripted-run.ts'

const fencedWrite = (token: number, accepted: boolean) => ({ shows: 'fenced', store: 'C', token, accepted })
/** The store remembers the highest token until it crashes. */
const forgets: Step[] = [
  { atMs: 1_000, node: 'C', note: fencedWrite(33, true) },
  { atMs: 20_000, node: 'C', note: fencedWrite(34, true) },
  { atMs: 21_000, node: 'C', note: fencedWrite(34, true) },
  { atMs: 22_000, node: 'C', note: fencedWrite(33, false) },
  { atMs: 23_000, fault: 'f', type: 'crash', params: { nodes: ['C'] }, durationMs: 2_000 },
  { atMs: 30_000, node: 'C', note: fencedWrite(33, true) },
]

export const fencing = [
  example(
    'fencing-monotonic',
    'a storage forgets the highest token in a crash',
    fencingMonotonic(noteExtractor('fenced')),
    forgets,
    replaceStep(forgets, 5, { atMs: 30_000, node: 'C', note: fencedWrite(33, false) }),
  ),
]
