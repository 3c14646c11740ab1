import { describe, expect, test } from 'vitest'
import type { History } from '#shared/consistency/history.ts'
import { sessionChecks } from '#server/cli/checker/sessions.ts'
import { sessionsByEnumeration } from '../../../../shared/consistency/oracles/sessions.ts'
import type { Guarantee } from '../../../../shared/consistency/oracles/sessions.ts'
import { replicaHistory } from '../../../../shared/consistency/oracles/replicas.ts'
import { smallHistory } from '../../../../shared/consistency/oracles/small.ts'
import { compareWithOracle } from '../../../../shared/consistency/oracles/witness.ts'
import { historyFromLines } from '../../../../shared/consistency/oracles/notation.ts'
import { withMutations } from '../../../../shared/consistency/linearizable/mutation.ts'
import type { Mutation } from '../../../../shared/consistency/linearizable/mutation.ts'
import { sampleSize, seedsUpTo } from '../../../../helpers/sample-sizes.ts'

const all: readonly Guarantee[] = ['read-your-writes', 'monotonic-reads', 'monotonic-writes', 'writes-follow-reads']
type Id = keyof typeof sessionChecks
const ids = Object.keys(sessionChecks) as Id[]
const budget = { steps: 1_000_000 }
const COUNT = sampleSize({ test: 750, soak: 100_000 })
const SEEDS = seedsUpTo(COUNT)
const generate = (seed: number): History =>
  smallHistory(seed, { operations: sampleSize({ test: 6, soak: 7 }), clients: 3, keys: 2 })
const oracleFor =
  (id: Id) =>
  (history: History): boolean =>
    sessionsByEnumeration(history, id === 'sessions' ? all : [id])
const verdicts = (history: History): string[] =>
  ids.filter(id => sessionChecks[id].run(history, budget).verdict === 'violated')

test.each(ids)(
  `%s agrees with its definition on ${COUNT} small histories, with minimal witnesses`,
  { tags: 'slow' },
  id => {
    const { disagreement, counts } = compareWithOracle(sessionChecks[id], oracleFor(id), generate, SEEDS)
    expect(disagreement).toBeNull()
    expect(counts['fine']).toBeGreaterThan(COUNT / 4)
    expect(counts['thin-air']).toBeGreaterThan(COUNT / 40)
    expect(['circle', 'no-assignment'].filter(anomaly => (counts[anomaly] ?? 0) > COUNT / 400)).toEqual(
      id === 'monotonic-writes' ? [] : ['circle', 'no-assignment'],
    )
  },
)

describe('the comparison detects mutations', { tags: 'slow' }, () => {
  test.each<[string, Id, Mutation]>([
    [
      'an unanswered write holds back what follows',
      'monotonic-writes',
      { file: 'sessions/edges.ts', from: "if (operations[access]!.status !== 'ok') continue", to: '' },
    ],
    [
      'of what was read before a write only the latest counts, also where reads may go back',
      'writes-follow-reads',
      {
        file: 'sessions/edges.ts',
        from: 'if (readGate !== UNASSIGNED) add(readGate, gates, lastRead, access)',
        to: '',
      },
    ],
    [
      'of what was written before a read only the latest counts, also where writes may change places',
      'read-your-writes',
      {
        file: 'sessions/edges.ts',
        from: 'if (gateAfter.length > 0) add(gateAfter.at(-1)!, gates, access, access)',
        to: '',
      },
    ],
    [
      'an own write that is read stands before its later ones',
      'read-your-writes',
      { file: 'sessions/edges.ts', from: 'later < writes.length && meter.step()', to: 'later < 0' },
    ],
    [
      'the initial value may come after a write',
      'read-your-writes',
      { file: 'sessions/edges.ts', from: 'to === INITIAL && from !== INITIAL', to: 'to === INITIAL && from === to' },
    ],
    [
      'equal values are not told apart',
      'sessions',
      {
        file: 'registers.ts',
        from: 'return [...before, ',
        to: 'return before.length > 0 ? before.slice(0, 1) : [...before, ',
      },
    ],
    [
      'a write that failed is read',
      'sessions',
      { file: 'registers.ts', from: "op.status === 'info' && !isRead(op)", to: '!isRead(op)' },
    ],
    [
      'only the likeliest way to tell values apart is tried',
      'sessions',
      { file: 'reads-from.ts', from: 'next[index]! >= sources[reads[index]!]!.length', to: 'next[index]! >= 1' },
    ],
  ])('%s', async (_name, id, change) => {
    // Monotonic writes is almost never violated on its own, so test its mutation with all four guarantees.
    const checkId = id === 'monotonic-writes' ? 'sessions' : id
    const { disagreement } = await withMutations(
      'sessions.ts',
      [change],
      (mutant: { sessionChecks: typeof sessionChecks }) =>
        compareWithOracle(mutant.sessionChecks[checkId], oracleFor(checkId), generate, SEEDS, false),
    )
    expect(disagreement).toMatch(/^seed \d+: /)
  })
})

describe('verdicts of each session guarantee', () => {
  test.each<[string, readonly string[], readonly string[]]>([
    ['an own write is missed', ['c1 w x 1', 'c1 r x 0'], ['read-your-writes', 'sessions']],
    ['a read goes back', ['c1 w x 1', 'c2 r x 1', 'c2 r x 0'], ['monotonic-reads', 'sessions']],
    [
      'two readers disagree about two writers',
      ['c1 w x 1', 'c2 w x 2', 'c3 r x 1', 'c3 r x 2', 'c4 r x 2', 'c4 r x 1'],
      ['monotonic-reads', 'sessions'],
    ],
    [
      'a reader sees the writes of a client the other way round: no guarantee alone, but all together',
      ['c1 w x 1', 'c1 w x 2', 'c2 r x 2', 'c2 r x 1'],
      ['sessions'],
    ],
    [
      'a write is seen before what its client had read',
      ['c1 w x 1', 'c2 r x 1', 'c2 w x 2', 'c3 r x 2', 'c3 r x 1'],
      ['sessions'],
    ],
    [
      'each of two clients sees its own write overwritten by the other',
      ['c1 w x 1', 'c2 w x 2', 'c1 r x 2', 'c2 r x 1'],
      ['read-your-writes', 'sessions'],
    ],
    ['a client reads what it writes only later', ['c1 r x 1', 'c1 w x 1'], ['writes-follow-reads', 'sessions']],
    ['other objects do not count', ['c1 w x 1', 'c1 w y 1', 'c2 r y 1', 'c2 r x 0'], []],
    ['an unanswered write may have happened', ['c1 w? x 1', 'c2 r x 1'], []],
    ['an unanswered write holds nothing back', ['c1 w? x 1', 'c1 r x 0', 'c1 w x 2', 'c2 r x 2', 'c2 r x 1'], []],
  ])('%s', (_name, lines, violated) => expect(verdicts(historyFromLines(...lines))).toEqual(violated))

  test('a witness names the guarantees on its edges and the clients in its sentence', () => {
    const verdict = sessionChecks.sessions.run(
      historyFromLines('c1 w x 1', 'c1 w x 2', 'c2 r x 2', 'c2 r x 1', 'c3 r x 2'),
      budget,
    )
    expect(verdict).toMatchObject({
      witness: {
        anomaly: 'circle',
        partition: 'x',
        edges: [
          { from: 0, to: 1, why: 'monotonic writes' },
          { from: 1, to: 0, why: 'monotonic reads' },
        ],
        sentence:
          'Client 1 wrote 1 to x and then 2, so 1 comes before 2 (monotonic writes); client 2 read 2 from x and then 1, so 2 comes before 1 (monotonic reads). No order of the writes to x fits all of that.',
      },
    })
  })
})

test('last-writer-wins replicas satisfy all guarantees, and others violate monotonic reads', () => {
  const workload = { clients: 30, operations: 5_000, keys: 10, values: null, lostPercent: 3 }
  expect(verdicts(replicaHistory(1, workload, true))).toEqual([])
  expect(verdicts(replicaHistory(1, workload, false))).toContain('monotonic-reads')
})

test('gives unknown, with a reason, for a non-register history', () => {
  const history = historyFromLines('c1 w x 1', 'c1 r x 1')
  const appended: History = {
    ...history,
    operations: [{ ...history.operations[0]!, f: 'append' }, history.operations[1]!],
  }
  expect(sessionChecks.sessions.run(appended, budget)).toEqual({
    verdict: 'unknown',
    why: expect.stringContaining('operation 0 is an append') as string,
  })
})

test('an exhausted budget gives unknown, never fine', () => {
  const history = historyFromLines(
    'c1 w x 1',
    'c2 w x 1',
    'c1 w x 2',
    'c2 w x 2',
    'c3 r x 1',
    'c3 r x 2',
    'c3 r x 1',
    'c3 r x 2',
    'c3 r x 1',
  )
  expect(sessionChecks.sessions.run(history, budget).verdict).toBe('violated')
  expect(sessionChecks.sessions.run(history, { steps: 20 }).verdict).toBe('unknown')
})
