import { describe, expect, test } from 'vitest'
import { faults } from '#shared/faults/index.ts'
import { withMutant } from './definitions/definition.ts'
import { definitions } from './definitions/index.ts'
import { Deviation, ensureDistribution, normalCdf } from './statistics.ts'

/** Tests every fault against its reference definition, and every check against mutants with one defect each. */

describe.each(Object.entries(definitions))('%s', (id, { checks }) => {
  test('has checks', () => expect(Object.keys(checks)).not.toEqual([]))
  describe.each(Object.entries(checks))('%s', (_what, { verify, mutants }) => {
    test('matches the definition', { tags: 'slow' }, () => verify(faults))
    test('has mutants', () => expect(Object.keys(mutants)).not.toEqual([]))
    test.each(Object.entries(mutants))('detects the mutant: %s', { tags: 'slow' }, (_defect, mutate) => {
      expect(() => verify(withMutant(faults, id, mutate))).toThrow(Deviation)
    })
  })
})

test('normalAtMost matches known quantiles of the normal distribution to nine digits', () => {
  for (const [z, share] of [
    [0, 0.5],
    [1, 0.841344746068543],
    [-1.2815515655446, 0.1],
    [2.999999999, 0.99865010196],
    [3, 0.99865010196837],
    [5, 0.999999713348428],
    [-5, 2.86651571879e-7],
  ] as const) {
    expect(Math.abs(normalCdf(z) - share)).toBeLessThan(1e-9)
  }
})

test('ensureDistribution measures the distance on both sides of a step', () => {
  const uniformCdf = (k: number): number => Math.min(1, Math.max(0, (k + 1) / 4))
  const sample = (...counts: number[]): number[] => counts.flatMap((count, k) => Array.from({ length: count }, () => k))
  expect(() => ensureDistribution(sample(1_000, 1_000, 1_000, 1_000), uniformCdf, '')).not.toThrow()
  expect(() => ensureDistribution(sample(1_200, 800, 1_000, 1_000), uniformCdf, '')).toThrow(/0\.05000 off at 0/)
  expect(() => ensureDistribution(sample(0, 2_000, 1_000, 1_000), uniformCdf, '')).toThrow(/0\.25000 off at 0/)
  expect(() => ensureDistribution(sample(1_000, 1_000, 2_000), uniformCdf, '')).toThrow(/0\.25000 off at 2/)
})
