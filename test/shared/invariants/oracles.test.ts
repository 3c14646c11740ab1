import { describe, expect, test } from 'vitest'
import { comparisons } from './comparisons.ts'
import { sampleSize } from '../../helpers/sample-sizes.ts'

const SEEDS = sampleSize({ test: 300, soak: 6_000 })

describe.each(comparisons)('$id compared with its definition', ({ search, undetectedMutations }) => {
  test('agrees on random runs, and every violation satisfies the contract', { tags: 'slow' }, () => {
    const { error, violatingRuns } = search(SEEDS)
    expect(error).toBeNull()
    // The comparison is meaningful only if it covers both violating and valid runs.
    expect(violatingRuns).toBeGreaterThan(SEEDS / 10)
    expect(violatingRuns).toBeLessThan(SEEDS * 0.9)
  })
  test('disagrees if events are dropped or weakened', () => expect(undetectedMutations(SEEDS)).toEqual([]))
})
