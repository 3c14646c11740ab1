import { describe, expect, test } from 'vitest'
import { causalChecks } from '#server/cli/checker/causal.ts'
import type { History } from '#shared/consistency/history.ts'
import { causalByEnumeration } from '../../../../shared/consistency/oracles/causal.ts'
import { replicatedHistory } from '../../../../shared/consistency/oracles/generators.ts'
import { replicaHistory } from '../../../../shared/consistency/oracles/replicas.ts'
import { causalMemoryBySerialization } from '../../../../shared/consistency/oracles/serial.ts'
import { smallHistory } from '../../../../shared/consistency/oracles/small.ts'
import { compareWithOracle, expectMinimalWitness } from '../../../../shared/consistency/oracles/witness.ts'
import { historyFromLines } from '../../../../shared/consistency/oracles/notation.ts'
import { withMutations } from '../../../../shared/consistency/linearizable/mutation.ts'
import type { Mutation } from '../../../../shared/consistency/linearizable/mutation.ts'
import { sampleSize, seedsUpTo } from '../../../../helpers/sample-sizes.ts'

const levels = { 'weak-causal': 'weak', causal: 'memory', 'causal-convergence': 'convergence' } as const
type Id = keyof typeof levels
const ids = Object.keys(levels) as Id[]
const budget = { steps: 1_000_000 }
const COUNT = sampleSize({ test: 1_500, soak: 100_000 })
/** The extra seeds exposed rare bugs. */
const SEEDS = seedsUpTo(COUNT, [478, 750, 1363, 2781, 4210])
const generate = (seed: number): History => smallHistory(seed, { operations: 5, clients: 3, keys: 2 })
const oracleFor =
  (id: Id) =>
  (history: History): boolean =>
    causalByEnumeration(history, levels[id])

test.each(ids)(
  `%s agrees with its definition on ${COUNT} small histories, with minimal witnesses`,
  { tags: 'slow' },
  id => {
    const { disagreement, counts } = compareWithOracle(causalChecks[id], oracleFor(id), generate, SEEDS)
    expect(disagreement).toBeNull()
    expect(counts['fine']).toBeGreaterThan(COUNT / 2)
    const anomalies = [
      'thin-air-read',
      'write-co-read',
      'write-co-init-read',
      'cyclic-co',
      'no-assignment',
      ...(id === 'causal' ? ['cyclic-hb'] : id === 'causal-convergence' ? ['cyclic-cf'] : []),
    ]
    expect(anomalies.filter(anomaly => counts[anomaly] === undefined)).toEqual([])
  },
)

/** The client's last read implies that it had seen a write before it read the initial value. */
const initialReadLate = ['c1 w x 1', 'c1 w y 1', 'c1 w x 3', 'c2 w y 2', 'c2 r x 0', 'c2 r x 3', 'c2 r y 2']

test(`causal memory agrees with per-client serializations on ${COUNT} longer histories`, { tags: 'slow' }, () => {
  const counts: { [verdict: string]: number } = {}
  for (let seed = 0; seed < COUNT; seed++) {
    const history = replicatedHistory(seed, sampleSize({ test: 8, soak: 10 }))
    const expected = causalMemoryBySerialization(history)
    if (expected === null) continue
    const verdict = causalChecks.causal.run(history, budget)
    if (verdict.verdict !== (expected ? 'fine' : 'violated')) throw new Error(`seed ${seed}: ${verdict.verdict}`)
    counts[verdict.verdict] = (counts[verdict.verdict] ?? 0) + 1
    if (verdict.verdict === 'violated')
      expectMinimalWitness(history, verdict.witness, candidate => causalMemoryBySerialization(candidate) === true)
  }
  expect(Math.min(counts['fine'] ?? 0, counts['violated'] ?? 0)).toBeGreaterThan(COUNT / 20)
})

describe('the comparison detects mutations', { tags: 'slow' }, () => {
  test.each<[string, Id, Mutation]>([
    [
      'an indeterminate write has no causal predecessor',
      'weak-causal',
      {
        file: 'causal/graph.ts',
        from: 'if (from >= 0) getOrInsert',
        to: 'if (from >= operations.length) getOrInsert',
      },
    ],
    [
      'ignores reads of causally overwritten writes',
      'weak-causal',
      {
        file: 'causal/patterns.ts',
        from: 'newer !== write && comesBefore(order, write, newer)',
        to: 'newer !== write && comesBefore(order, newer, write) && comesBefore(order, write, newer)',
      },
    ],
    [
      'allows a read of the initial value after a write',
      'weak-causal',
      {
        file: 'causal/patterns.ts',
        from: 'if (write === INITIAL) return',
        to: 'if (write === INITIAL && newer < 0) return',
      },
    ],
    [
      'ignores causal cycles',
      'weak-causal',
      { file: 'causal/patterns.ts', from: 'blocked.length > 0', to: 'blocked.length > accessIndex.laneOf.length' },
    ],
    [
      'ignores conflict cycles between concurrent writes',
      'causal-convergence',
      { file: 'causal/patterns.ts', from: 'cycleEdges.length === 0', to: 'cycleEdges.length >= 0' },
    ],
    [
      'ignores cycles in the view of a client',
      'causal',
      {
        file: 'causal/views.ts',
        from: 'if (comesBefore(this, to, from)) return { kind, order: this.order, inferred: this.inferred }',
        to: '',
      },
    ],
    [
      'causal memory requires a single order of writes',
      'causal',
      {
        file: 'causal/patterns.ts',
        from: "case 'memory': return checkClientViews(order, meter)",
        to: "case 'memory': return checkSingleView(order, meter)",
      },
    ],
    [
      'causal convergence requires a single view',
      'causal-convergence',
      {
        file: 'causal/patterns.ts',
        from: "case 'convergence': return findConflictCycle(order)",
        to: "case 'convergence': return checkSingleView(order, meter)",
      },
    ],
  ])('%s', async (_name, id, change) => {
    const { disagreement } = await withMutations(
      'causal.ts',
      [change],
      (mutant: { causalChecks: typeof causalChecks }) =>
        compareWithOracle(mutant.causalChecks[id], oracleFor(id), generate, SEEDS, false),
    )
    expect(disagreement).toMatch(/^seed \d+: /)
  })

  test('an access is not revisited after it gains a predecessor', async () => {
    const change = { file: 'causal/views.ts', from: 'this.worklist.push(from)', to: '' }
    const { verdict } = await withMutations('causal.ts', [change], (mutant: { causalChecks: typeof causalChecks }) =>
      mutant.causalChecks.causal.run(historyFromLines(...initialReadLate), budget),
    )
    expect(verdict).toBe('fine')
    expect(causalChecks.causal.run(historyFromLines(...initialReadLate), budget).verdict).toBe('violated')
    expect(causalMemoryBySerialization(historyFromLines(...initialReadLate))).toBe(false)
  })
})

describe('verdicts of each causal level', () => {
  const verdicts = (history: History): string[] =>
    ids.filter(id => causalChecks[id].run(history, budget).verdict === 'violated')
  test.each<[string, readonly string[], readonly Id[]]>([
    ['an effect is seen without its cause', ['c1 w x 1', 'c1 w y 1', 'c2 r y 1', 'c2 r x 0'], ids],
    [
      'a reply without the question, over two clients',
      ['c1 w x 1', 'c2 r x 1', 'c2 w y 2', 'c3 r y 2', 'c3 r x 0'],
      ids,
    ],
    ['each of two reads is the cause of the other', ['c1 r x 1', 'c1 w y 1', 'c2 r y 1', 'c2 w x 1'], ids],
    [
      'a client sees a value come back',
      ['c1 w x 1', 'c2 w x 2', 'c2 r x 1', 'c2 r x 2'],
      ['causal', 'causal-convergence'],
    ],
    [
      'two clients see overlapping writes in different orders',
      ['c1 w x 1', 'c2 w x 2', 'c1 r x 2', 'c2 r x 1'],
      ['causal-convergence'],
    ],
    ['the initial value is read when the client had to have seen a write', initialReadLate, ['causal']],
    [
      'neither of two clients sees the other write: no cause is missed',
      ['c1 w x 1', 'c1 r y 0', 'c2 w y 1', 'c2 r x 0'],
      [],
    ],
    ['an unanswered write that was read happened', ['c1 w? x 1', 'c2 r x 1', 'c2 r x 0'], ids],
    [
      'an unanswered write is no cause of what its client did later',
      ['c1 w? x 1', 'c1 w y 1', 'c2 r y 1', 'c2 r x 0'],
      [],
    ],
  ])('%s', (_name, lines, violated) => expect(verdicts(historyFromLines(...lines))).toEqual(violated))

  test('WriteHBInitRead: the witness contains the whole path from the write to the read', () => {
    const verdict = causalChecks.causal.run(historyFromLines(...initialReadLate, 'c3 r y 1'), budget)
    expect(verdict).toMatchObject({
      witness: {
        anomaly: 'write-hb-init-read',
        partition: null,
        operations: [0, 1, 2, 3, 4, 5, 6].map(id => ({ id })),
      },
    })
  })

  test('the explanation describes the causal chain', () => {
    expect(
      causalChecks.causal.run(
        historyFromLines('c1 w x 1', 'c3 r x 1', 'c2 r x 1', 'c2 w y 2', 'c3 r y 2', 'c3 r x 0'),
        budget,
      ),
    ).toMatchObject({
      witness: {
        anomaly: 'write-co-init-read',
        sentence:
          'Client 3 read 0 from x, the initial value, but it knew of a write: client 1 asked to write 1 to x; client 3 read 1 from x and then read 0 from x.',
      },
    })
  })
})

test(
  'with 30 clients, last-writer-wins replicas converge and others provide only causal memory',
  { tags: 'slow' },
  () => {
    const workload = { clients: 30, operations: 5_000, keys: 10, values: null, lostPercent: 3 }
    const verdicts = (lastWriterWins: boolean): string[] =>
      ids.map(id => causalChecks[id].run(replicaHistory(1, workload, lastWriterWins), { steps: 20_000_000 }).verdict)
    expect(verdicts(true)[2]).toBe('fine')
    expect(verdicts(false)).toEqual(['fine', 'fine', 'violated'])
  },
)

test('gives unknown, with a reason, for a non-register history', () => {
  const history = historyFromLines('c1 w x 1')
  const appended: History = { ...history, operations: [{ ...history.operations[0]!, f: 'append' }] }
  expect(causalChecks.causal.run(appended, budget)).toEqual({
    verdict: 'unknown',
    why: expect.stringContaining('Causal consistency is checked for registers only') as string,
  })
})

test.each(ids)('%s: an exhausted budget gives unknown, never fine', id => {
  const history = historyFromLines(
    'c1 w x 1',
    'c2 w x 1',
    'c1 w x 2',
    'c2 w x 2',
    'c1 w y 1',
    'c2 w z 1',
    'c3 r y 1',
    'c3 r z 1',
    'c3 r x 1',
  )
  expect(causalChecks[id].run(history, budget).verdict).toBe('violated')
  for (let steps = 0; steps < 60; steps++) expect(causalChecks[id].run(history, { steps }).verdict).not.toBe('fine')
  expect(causalChecks[id].run(history, { steps: 12 }).verdict).toBe('unknown')
})
