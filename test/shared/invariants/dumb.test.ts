import { describe, expect, test } from 'vitest'
import { comparisons } from './compared.ts'
import { draws } from '../../draws.ts'

const SEEDS = draws({ test: 300, soak: 100_000 })

describe.each(comparisons)('$id compared with its definition', ({ search, unnoticed }) => {
  test('agrees on random runs, and every violation satisfies the contract', () => {
    const { wrong, brokenRounds } = search(SEEDS)
    expect(wrong).toBeNull()
    // The comparison is meaningful only if it covers both violating and valid runs.
    expect(brokenRounds).toBeGreaterThan(SEEDS / 10)
    expect(brokenRounds).toBeLessThan(SEEDS * 0.9)
  })
  test('disagrees if events are dropped or weakened', () => expect(unnoticed(SEEDS)).toEqual([]))
})
