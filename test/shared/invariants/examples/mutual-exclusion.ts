import { writesApart } from '#shared/invariants/index.ts'
import { example, replaceStep } from '../example.ts'
import { messageExtractor } from '../scripted-run.ts'
import type { Step } from '../scripted-run.ts'

const write = (holder: string, grant: number) => ({ shows: 'write', resource: 'the ledger', holder, grant })
/** A is paused while it holds the lock, and sends one more write when it resumes. */
const pausedHolder: Step[] = [
  { atMs: 1_000, node: 'A', sendTo: 'C', payload: write('A', 33) },
  { atMs: 2_000, fault: 'f', type: 'pause', params: { nodes: ['A'] }, durationMs: 30_000 },
  { atMs: 3_000, node: 'A', sendTo: 'C', payload: write('A', 33) },
  { atMs: 25_000, node: 'B', sendTo: 'C', payload: write('B', 34) },
  { atMs: 40_000, node: 'B', sendTo: 'C', payload: write('B', 34) },
]

export const mutualExclusion = [
  example(
    'writes-apart',
    'a holder that stood still writes late',
    writesApart(messageExtractor('write')),
    pausedHolder,
    replaceStep(pausedHolder, 1, {
      atMs: 2_000,
      fault: 'f',
      type: 'pause',
      params: { nodes: ['A'] },
      durationMs: 20_000,
    }),
  ),
]
