import { describe, expect, test } from 'vitest'
import type { checkCompleteHistory } from '#shared/consistency/linearizable/complete-history.ts'
import { checkLinearizability } from '#shared/consistency/linearizable/search.ts'
import { models } from '#shared/consistency/models/index.ts'
import { compareCheck, compareSearch } from './differential.ts'
import { MEDIUM_SIZES } from '../random.ts'
import type { Mutation } from './mutation.ts'
import { withMutations } from './mutation.ts'
import { sampleSize, seedsUpTo } from '../../../helpers/sample-sizes.ts'

interface Search {
  checkLinearizability: typeof checkLinearizability
}
const types = Object.keys(models)
const COUNT = sampleSize({ test: 1_000, soak: 6_000 })
const SEEDS = seedsUpTo(COUNT)

/**
 * Returns the first history on which a search disagrees with brute force. Alternates between the models, because each
 * bug shows with only a few.
 */
function firstDisagreement(search: typeof checkLinearizability, count: number): string | null {
  for (const seed of SEEDS.slice(0, count))
    for (const type of types)
      if (compareSearch(search, type, [seed], MEDIUM_SIZES).seed !== null) return `${type}, seed ${seed}`
  return null
}

describe('comparison with brute force detects mutations of the search', () => {
  const search = 'linearizable/search.ts'
  const visited = 'linearizable/visited.ts'
  const problem = 'linearizable/problem.ts'
  const future = 'linearizable/lookahead.ts'
  const reach = 'linearizable/setter-index.ts'
  /** The number of seeds for harmless mutations, for which the comparison never stops early. */
  const FEW_SEEDS = sampleSize({ test: 250, soak: 1_500 })
  const weakHash: Mutation[] = [
    { file: problem, from: 'finalizeHash(mix(0x3c6ef372, i))', to: '0' },
    { file: visited, from: 'finalizeHash(mix(hash, state)) | 0', to: '0' },
  ]
  const mutations: [string, Mutation[]][] = [
    [
      'treats a write of the current value as read-only',
      [{ file: search, from: 'problem.readOnly[operation] === 1 && this', to: 'this' }],
    ],
    [
      'an indeterminate operation must take effect',
      [
        {
          file: problem,
          from: `filter(({ status }) => status === 'ok')`,
          to: `filter(({ status }) => status !== 'fail')`,
        },
      ],
    ],
    [
      'an indeterminate operation never takes effect',
      [{ file: search, from: 'if (choice >= completedCount + groupCount)', to: 'if (choice >= completedCount)' }],
    ],
    [
      'an indeterminate operation takes effect before its call',
      [
        {
          file: search,
          from: '|| (problem.indeterminate.call[member] as number) > (this.bound[depth] as number)',
          to: '',
        },
        {
          file: search,
          from: 'if ((problem.indeterminate.call[problem.indeterminate.start[group] as number] as number) > (this.bound[depth] as number)) {',
          to: 'if (group < 0) {',
        },
      ],
    ],
    [
      'an indeterminate operation takes effect twice',
      [
        {
          file: problem,
          from: 'const indeterminateOps = sorted.filter',
          to: 'const indeterminateOps = [...sorted, ...sorted].filter',
        },
      ],
    ],
    [
      'a failed operation takes effect',
      [{ file: problem, from: `operation.status === 'info' && !model`, to: `operation.status !== 'ok' && !model` }],
    ],
    ['ignores real-time order', [{ file: search, from: '&& (problem.call[operation] as number) < bound;', to: ';' }]],
    [
      'memoizes configurations without their state',
      [
        { file: visited, from: 'finalizeHash(mix(hash, state)) | 0', to: 'hash' },
        { file: visited, from: '|| cells[group + 1] !== state ', to: '' },
      ],
    ],
    [
      'memoizes configurations without their remaining operations',
      [{ file: visited, from: 'if (cells[offset] !== candidates[i]) return false', to: ';' }, ...weakHash],
    ],
    [
      'reverses dominance between counts of consumed indeterminate operations',
      [{ file: visited, from: `if (fewer) return 'known'`, to: `if (more) return 'known'` }],
    ],
    [
      'picks the equivalent operation that returns last',
      [{ file: search, from: '(problem.ret[other] as number) < ret', to: '(problem.ret[other] as number) > ret' }],
    ],
    ['operation equivalence ignores the result', [{ file: problem, from: ' + this.valueNumber(result)', to: '' }]],
    [
      'operation equivalence ignores the argument',
      [{ file: problem, from: 'nameIndex * this.base + this.valueNumber(arg)', to: 'nameIndex * this.base' }],
    ],
    [
      'ignores a read enabled by an indeterminate write',
      [{ file: search, from: 'this.tookEagerly[depth] === 0 && this.states', to: 'this.states' }],
    ],
    [
      'treats an observed write as unobserved',
      [{ file: future, from: 'if (reader === readersStart[operation + 1]) return', to: 'return' }],
    ],
    [
      'treats states that a compare-and-set observes as dead',
      [{ file: future, from: 'model.total === true ? setterIndex.setBy() : null', to: 'setterIndex.setBy()' }],
    ],
    [
      'prunes a result that a remaining write can produce',
      [{ file: future, from: 'if (isLinearized[setters[i] as number] === 0) return false', to: ';' }],
    ],
    [
      'prunes a result that an indeterminate write can produce',
      [{ file: future, from: 'if (member < (indeterminate.start[group + 1] as number) &&', to: 'if (member < 0 &&' }],
    ],
    [
      'misses one candidate for the last write before a read',
      [{ file: reach, from: 'if (first >= limit ||', to: 'if (first + 1 >= limit ||' }],
    ],
    [
      'tries only the first initial state',
      [{ file: search, from: `if (outcome !== 'violated') return {`, to: 'return {' }],
    ],
  ]
  test.each(mutations)('%s', async (_, changes) => {
    expect(
      await withMutations('linearizable/search.ts', changes, (mutant: Search) =>
        firstDisagreement(mutant.checkLinearizability, COUNT),
      ),
    ).not.toBeNull()
  })

  const modelMutations: [string, string, Mutation][] = [
    [
      'a compare-and-set without a result must succeed',
      'cas-register',
      { file: 'models/cas-register.ts', from: 'always: result === true', to: 'always: true' },
    ],
    [
      'a compare-and-set without a result never writes',
      'cas-register',
      {
        file: 'models/cas-register.ts',
        from: `f === 'cas' && result !== false ?`,
        to: `f === 'cas' && result === true ?`,
      },
    ],
  ]
  test.each(modelMutations)('in a model: %s (%s)', async (_, type, change) => {
    const compared = await withMutations(
      'linearizable/complete-history.ts',
      [change],
      (mutant: { checkCompleteHistory: typeof checkCompleteHistory }) =>
        compareCheck(mutant.checkCompleteHistory, type, SEEDS, MEDIUM_SIZES),
    )
    expect(compared.seed).not.toBeNull()
  })

  test('hash collisions change no verdict', async () => {
    expect(
      await withMutations('linearizable/search.ts', weakHash, (mutant: Search) =>
        firstDisagreement(mutant.checkLinearizability, FEW_SEEDS),
      ),
    ).toBeNull()
  })

  test('a tiny transition cache changes no verdict', async () => {
    const smallCache: Mutation[] = [
      { file: 'linearizable/pair-table.ts', from: 'SLOTS_MAX = 1 << 22', to: 'SLOTS_MAX = 1 << 4' },
    ]
    expect(
      await withMutations('linearizable/search.ts', smallCache, (mutant: Search) =>
        firstDisagreement(mutant.checkLinearizability, FEW_SEEDS),
      ),
    ).toBeNull()
  })
})

describe('the search agrees with brute force', () => {
  test.each(types)(`for ${COUNT} random histories of up to ten operations: %s`, type => {
    const compared = compareSearch(checkLinearizability, type, SEEDS, MEDIUM_SIZES)
    expect(compared.seed, 'the seed of a history with another verdict').toBeNull()
    expect(Math.min(compared.fine, compared.violated)).toBeGreaterThan(COUNT / 10)
  })
})
