import { oneHolder, writesApart } from '#shared/invariants/index.ts'
import { example, replaceStep } from '../example.ts'
import { messageExtractor, noteExtractor } from '../scripted-run.ts'
import type { Step } from '../scripted-run.ts'

const acquired = (holder: string, untilMs: number | null) => ({
  shows: 'lock',
  change: 'taken',
  lock: 'the ledger',
  holder,
  untilMs,
})
const released = (holder: string) => ({ shows: 'lock', change: 'left', lock: 'the ledger', holder })

/** C grants leases of 20 s, and forgets one in a crash. */
const leases: Step[] = [
  { atMs: 1_000, node: 'C', note: acquired('A', 21_000) },
  { atMs: 15_000, node: 'C', note: acquired('A', 35_000) },
  { atMs: 16_000, fault: 'f', type: 'crash', params: { nodes: ['C'] }, durationMs: 5_000 },
  { atMs: 25_000, node: 'C', note: acquired('B', 45_000) },
]
/** A lock without a lease, which A releases before B acquires it. */
const plain: Step[] = [
  { atMs: 1_000, node: 'C', note: acquired('A', null) },
  { atMs: 2_000, node: 'C', note: acquired('A', null) },
  { atMs: 5_000, node: 'C', note: released('B') },
  { atMs: 6_000, node: 'C', note: released('A') },
  { atMs: 7_000, node: 'C', note: acquired('B', null) },
]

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
    'one-holder',
    'a lock service forgets a lease in a crash',
    oneHolder(noteExtractor('lock')),
    leases,
    replaceStep(leases, 3, { atMs: 35_000, node: 'C', note: acquired('B', 55_000) }),
  ),
  example(
    'one-holder',
    'a lock is given away before its holder has left it',
    oneHolder(noteExtractor('lock')),
    replaceStep(plain, 3, null),
    plain,
  ),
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
