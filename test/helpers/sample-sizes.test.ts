import { afterEach, describe, expect, test, vi } from 'vitest'

afterEach(() => void vi.unstubAllEnvs())

/** Loads the helpers as they are in a run with these variables. */
function loadWith(variables: Record<string, string>) {
  const all = { MODE: 'soak', SOAK_SEED: '1', SOAK_SCALE: '1', SOAK_WHOLE: '1', ...variables }
  for (const [name, value] of Object.entries(all)) vi.stubEnv(name, value)
  vi.resetModules()
  return import('./sample-sizes.ts')
}

const COUNTS = { test: 4, soak: 20 }
const CASES = ['a', 'b', 'c', 'd', 'e']

describe('the number of samples', () => {
  test.for([
    ['is multiplied by the scale of a soak', { SOAK_SCALE: '3' }, 60],
    ['is never smaller than in the tiers', { SOAK_SCALE: '0.1' }, 4],
    ['ignores the scale in the tiers', { MODE: 'test', SOAK_SCALE: '3' }, 4],
  ] as const)('%s', async ([, variables, count]) => {
    expect((await loadWith(variables)).sampleSize(COUNTS)).toBe(count)
  })
})

describe('the cases of a long list', () => {
  test.for([
    ["are the tiers' and a few more in a whole soak", {}, 'abe'],
    ['depend on the seed', { SOAK_SEED: '3' }, 'acd'],
    ['are more with a scale', { SOAK_SCALE: '2' }, 'abcde'],
    ['are all in a soak that names tests', { SOAK_WHOLE: '0' }, 'abcde'],
  ] as const)('%s', async ([, variables, cases]) => {
    expect((await loadWith(variables)).sampleCases(CASES, 1, 2).join('')).toBe(cases)
  })
})
