import { describe, expect, test } from 'vitest'
import { causalChecks } from '#server/cli/checker/causal.ts'
import type { History } from '#shared/consistency/history.ts'
import { checks } from '#server/cli/checker/index.ts'
import { models } from '#shared/consistency/models/index.ts'
import { sequential } from '#server/cli/checker/sequential.ts'
import { checkSequentialConsistency } from '#server/cli/checker/sequential/search.ts'
import { StepMeter } from '#shared/consistency/verdict.ts'
import type { ConsistencyCheck, Verdict } from '#shared/consistency/verdict.ts'
import { sequentialByEnumeration } from '../../../../shared/consistency/oracles/sequential.ts'
import { modelHistory } from '../../../../shared/consistency/oracles/generators.ts'
import { replicaHistory } from '../../../../shared/consistency/oracles/replicas.ts'
import { smallHistory } from '../../../../shared/consistency/oracles/small.ts'
import { compareWithOracle } from '../../../../shared/consistency/oracles/witness.ts'
import { historyFromLines } from '../../../../shared/consistency/oracles/notation.ts'
import { withMutations } from '../../../../shared/consistency/linearizable/mutation.ts'
import type { Mutation } from '../../../../shared/consistency/linearizable/mutation.ts'
import { sampleSize, seedsUpTo } from '../../../../helpers/sample-sizes.ts'

const budget = { steps: 1_000_000 }
const oracle = ({ model: { type, init }, operations }: History): boolean =>
  sequentialByEnumeration(models[type]!.create(init), operations)
const COUNT = sampleSize({ test: 750, soak: 100_000 })
const COUNT_OF_MODEL = sampleSize({ test: 300, soak: 100_000 })
const OPERATIONS = sampleSize({ test: 6, soak: 7 })
/** The extra seeds exposed rare bugs. */
const SEEDS = seedsUpTo(COUNT, [280, 405, 2124, 2664])
const generate = (seed: number): History => smallHistory(seed, { operations: OPERATIONS, clients: 3, keys: 2 })

test(`agrees with the definition on ${COUNT} small register histories, with minimal witnesses`, () => {
  const { disagreement, counts } = compareWithOracle(sequential, oracle, generate, SEEDS)
  expect(disagreement).toBeNull()
  expect(counts['fine']).toBeGreaterThan(COUNT / 4)
  expect(['stale-read', 'thin-air', 'no-order'].filter(anomaly => counts[anomaly] === undefined)).toEqual([])
})

test.each(Object.keys(models))(
  `%s: agrees with the definition on ${COUNT_OF_MODEL} small histories, with minimal witnesses`,
  { tags: 'slow' },
  type => {
    const { disagreement, counts } = compareWithOracle(
      sequential,
      oracle,
      seed => modelHistory(type, seed, OPERATIONS),
      seedsUpTo(COUNT_OF_MODEL),
    )
    expect(disagreement).toBeNull()
    expect(counts['fine']).toBeGreaterThan(COUNT_OF_MODEL / 15)
    expect(Object.keys(counts).length).toBeGreaterThan(1)
  },
)

/** Wraps the search as a check, without the cheaper checks that normally precede it. */
const checkFromSearch = (search: typeof checkSequentialConsistency): ConsistencyCheck => ({
  ...sequential,
  run({ model: { type, init }, operations }): Verdict {
    const verdict = search(models[type]!.create(init), operations, new StepMeter(budget))
    return verdict === 'fine'
      ? { verdict }
      : verdict === 'unknown'
        ? { verdict, why: '' }
        : { verdict, witness: { operations, partition: null, from: [init], edges: [], anomaly: '', sentence: '' } }
  },
})

/** Two identical indeterminate writes, both of which must have taken effect. */
const bothNeeded = historyFromLines('c1 w? x 1', 'c2 w? x 1', 'c3 r x 1', 'c3 w x 2', 'c3 r x 1')

/**
 * Returns the first disagreement between the search and the definition, or null. Covers registers and compare-and-set
 * registers, whose indeterminate operations can depend on each other.
 */
function findDisagreement(search: typeof checkSequentialConsistency): string | null {
  return (
    compareWithOracle(checkFromSearch(search), oracle, () => bothNeeded, [1], false).disagreement ??
    compareWithOracle(checkFromSearch(search), oracle, generate, SEEDS, false).disagreement ??
    compareWithOracle(checkFromSearch(search), oracle, seed => modelHistory('cas-register', seed), SEEDS, false)
      .disagreement
  )
}

test('the search alone agrees with the definition', () =>
  expect(findDisagreement(checkSequentialConsistency)).toBeNull())

describe('the comparison detects mutations of the search', { tags: 'slow' }, () => {
  test.each<[string, Mutation]>([
    [
      'each object has an order of its own',
      {
        file: 'sequential/plan.ts',
        from: 'numberIn(clientNumbers, operation.client)',
        to: 'numberIn(clientNumbers, operation.client * 1000 + model.partition(operation).length * 10 + Number(model.partition(operation).slice(1) || 0))',
      },
    ],
    [
      'an unanswered operation may come before what its client did first',
      { file: 'sequential/search.ts', from: 'this.row[client]! >= completedCount', to: 'completedCount >= 0' },
    ],
    [
      'an unanswered operation happens once for all of its kind',
      {
        file: 'sequential/search.ts',
        from: 'availableCount > this.row[this.firstGroup + index]!',
        to: 'availableCount > 0 && this.row[this.firstGroup + index] === 0',
      },
    ],
    [
      'an unanswered operation has to make a difference for what is in another object',
      { file: 'sequential/search.ts', from: 'if (op.partition === obligation?.partition) obligation = null', to: '' },
    ],
    [
      'any client may forget what it owes',
      {
        file: 'sequential/search.ts',
        from: 'this.row[this.firstState + incoming.partition] = incoming.before',
        to: '',
      },
    ],
    [
      'an operation that changes nothing is taken where it does not fit',
      { file: 'sequential/search.ts', from: '=== IMPOSSIBLE) break', to: '=== IMPOSSIBLE - 1) break' },
    ],
    [
      'no read hopes for an unanswered operation',
      {
        file: 'sequential/search.ts',
        from: 'this.plan.groups[group]!.after.length > this.row[this.firstGroup + group]!',
        to: 'group < 0',
      },
    ],
    [
      'no read hopes for a write of another client',
      {
        file: 'sequential/search.ts',
        from: 'still < next.position : still >= this.row[producer.client]!',
        to: 'still < next.position : still < 0',
      },
    ],
    [
      'configurations are the same whatever the states',
      {
        file: 'sequential/search.ts',
        from: 'this.visited.visit(this.row)',
        to: 'this.visited.visit(this.row.map((word, index) => (index < this.firstState ? word : 0)))',
      },
    ],
  ])('%s', async (_name, change) => {
    expect(
      await withMutations(
        'sequential/search.ts',
        [change],
        (mutant: { checkSequentialConsistency: typeof checkSequentialConsistency }) =>
          findDisagreement(mutant.checkSequentialConsistency),
      ),
    ).toMatch(/^seed \d+: /)
  })
})

test(`stronger models imply weaker ones on ${SEEDS.length} histories`, { tags: 'slow' }, () => {
  const stronger: readonly (readonly [string, string])[] = [
    ['linearizable', 'sequential'],
    ['sequential', 'causal'],
    ['sequential', 'causal-convergence'],
    ['causal', 'weak-causal'],
    ['causal-convergence', 'weak-causal'],
    ['causal-convergence', 'sessions'],
    ['sessions', 'read-your-writes'],
    ['sessions', 'monotonic-reads'],
    ['sessions', 'monotonic-writes'],
    ['sessions', 'writes-follow-reads'],
  ]
  const distinguished = new Set<string>()
  for (const seed of SEEDS) {
    const history = generate(seed)
    const holds = Object.fromEntries(
      Object.entries(checks).map(([id, check]) => [id, check.run(history, budget).verdict === 'fine']),
    )
    for (const [strong, weak] of stronger) {
      if (holds[strong] && !holds[weak]) throw new Error(`seed ${seed}: ${strong} but not ${weak}`)
      if (holds[weak] && !holds[strong]) distinguished.add(`${strong} ${weak}`)
    }
  }
  expect([...distinguished].sort()).toEqual(stronger.map(pair => pair.join(' ')).toSorted())
})

describe('sequential consistency verdicts', () => {
  test.each<[string, readonly string[], boolean]>([
    ['neither of two clients sees the other write', ['c1 w x 1', 'c1 r y 0', 'c2 w y 1', 'c2 r x 0'], false],
    ['time does not count between clients', ['c1 w x 1', 'c2 r x 0'], true],
    ['an unanswered write may happen after what its client did later', ['c1 w? x 1', 'c1 r x 0', 'c2 r x 1'], true],
    [
      'an unanswered write may not happen before what its client did first',
      ['c1 r x 0', 'c1 w? y 1', 'c2 r y 1', 'c2 w x 1', 'c1 r y 0'],
      true,
    ],
  ])('%s', (_name, lines, holds) =>
    expect(sequential.run(historyFromLines(...lines), budget).verdict === 'fine').toBe(holds),
  )

  test('is not compositional: two valid objects can form an invalid history', () => {
    const { model, operations } = historyFromLines('c1 w x 1', 'c1 r y 0', 'c2 w y 1', 'c2 r x 0')
    for (const key of ['x', 'y'])
      expect(sequential.run({ model, operations: operations.filter(op => op.key === key) }, budget).verdict).toBe(
        'fine',
      )
    expect(sequential.run({ model, operations }, budget).verdict).toBe('violated')
  })

  test('causal memory allows two clients to see writes in different orders, unlike monotonic reads', () => {
    const history = historyFromLines('c1 w x 1', 'c2 w x 2', 'c3 r x 1', 'c3 r x 2', 'c4 r x 2', 'c4 r x 1')
    expect(causalChecks.causal.run(history, budget).verdict).toBe('fine')
    expect(checks['monotonic-reads']!.run(history, budget).verdict).toBe('violated')
  })

  test('a witness across two objects is a cycle with an explanation', () => {
    expect(
      sequential.run(historyFromLines('c3 r x 0', 'c1 w x 1', 'c1 r y 0', 'c2 w y 1', 'c2 r x 0', 'c3 r x 1'), budget),
    ).toMatchObject({
      witness: {
        partition: null,
        anomaly: 'cyclic-view',
        edges: [
          { why: 'it did not see that write' },
          { why: 'the same client, in order' },
          { why: 'it did not see that write' },
          { why: 'the same client, in order' },
        ],
        sentence: expect.stringMatching(
          /^No single order fits these operations: client \d read 0 from \w and not yet the 1 of client \d in \w, so that came later; /,
        ) as string,
      },
    })
  })
})

test('finds a witness of four operations among 5,000 on lagging replicas', () => {
  const verdict = sequential.run(
    replicaHistory(1, { clients: 30, operations: 5_000, keys: 10, values: null, lostPercent: 3 }, true),
    { steps: 20_000_000 },
  )
  expect(verdict.verdict === 'violated' && verdict.witness.operations.length).toBe(4)
})

test('an exhausted budget gives unknown, never fine', () => {
  const history = historyFromLines('c1 w x 1', 'c1 r y 0', 'c1 w x 1', 'c2 w y 1', 'c2 r x 0', 'c2 w y 1')
  expect(sequential.run(history, budget).verdict).toBe('violated')
  for (let steps = 0; steps < 20; steps++) expect(sequential.run(history, { steps }).verdict).not.toBe('fine')
  expect(sequential.run(history, { steps: 1 }).verdict).toBe('unknown')
})
