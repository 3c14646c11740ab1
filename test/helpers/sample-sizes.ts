// How many cases a test runs in the two tiers, and in the soak.

interface CountByTier {
  test: number
  soak: number
}

/**
 * Returns the number of random samples for a test. The `test` count is enough to catch every bug planted for the test,
 * with a margin. `npm run soak` runs the same tests with the larger count.
 */
export function sampleSize(count: CountByTier): number {
  return import.meta.env.MODE === 'soak' ? count.soak : count.test
}

/** Returns the first `count` cases in both tiers, and all of them in the soak. List the hardest cases first. */
export const sampleCases = <T>(cases: readonly T[], count: number): T[] =>
  cases.slice(0, sampleSize({ test: count, soak: cases.length }))

/** Returns seeds 1 to `count`, preceded by `regressionSeeds`, which exposed a bug that few other seeds did. */
export const seedsUpTo = (count: number, regressionSeeds: readonly number[] = []): number[] => [
  ...regressionSeeds,
  ...Array.from({ length: count }, (_, index) => index + 1),
]

/** The seed that `npm run soak` has drawn, or was given with `--seed`. */
export const SOAK_SEED = Number(process.env['SOAK_SEED'] ?? 1)

/** Returns fast-check parameters: a fixed seed in both tiers, and `SOAK_SEED` in the soak. */
export const propertyRuns = (count: CountByTier): { numRuns: number; seed?: number } =>
  import.meta.env.MODE === 'soak' ? { numRuns: count.soak, seed: SOAK_SEED } : { numRuns: sampleSize(count), seed: 1 }
