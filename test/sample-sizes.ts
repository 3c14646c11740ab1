/**
 * Returns the number of random samples for a test. The `test` count is enough to catch every bug planted for the test,
 * with a margin. `npm run soak` runs the same tests with the larger count. If there is a `fast` count, `npm test` uses
 * that, and the integration tier runs the file again with the `test` count.
 */
export function sampleSize(count: { fast?: number; test: number; soak: number }): number {
  if (import.meta.env.MODE === 'soak') return count.soak
  return import.meta.env.MODE === 'test' ? (count.fast ?? count.test) : count.test
}

/** Returns the first `count` cases in `npm test` and all of them in `npm run soak`. List the hardest cases first. */
export const sampleCases = <T>(cases: readonly T[], count: number): T[] =>
  cases.slice(0, sampleSize({ test: count, soak: cases.length }))

/** Returns seeds 1 to `count`, preceded by `regressionSeeds`, which exposed a bug that few other seeds did. */
export const seedsUpTo = (count: number, regressionSeeds: readonly number[] = []): number[] => [
  ...regressionSeeds,
  ...Array.from({ length: count }, (_, index) => index + 1),
]

/**
 * Returns fast-check parameters: a fixed seed in `npm test`, so that failures reproduce, and a random one in `npm run
 * soak`, which prints the seed on failure.
 */
export const propertyRuns = (count: { test: number; soak: number }): { numRuns: number; seed?: number } =>
  import.meta.env.MODE === 'soak' ? { numRuns: count.soak } : { numRuns: count.test, seed: 1 }
