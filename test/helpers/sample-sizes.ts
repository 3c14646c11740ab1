// How many cases a test runs in the two tiers, and in the soak. `npm run soak` sets the variables that this file reads.

interface ByTier<T> {
  test: T
  soak: T
}

const IS_SOAK = import.meta.env.MODE === 'soak'
/** The seed that `npm run soak` has drawn, or was given with `--seed`. */
export const SOAK_SEED = Number(process.env['SOAK_SEED'] ?? 1)
/** The factor of `--scale`. */
const SOAK_SCALE = Number(process.env['SOAK_SCALE'] ?? 1)
/** Whether the soak runs every file, and so has no time for every case of a long list. */
const IS_WHOLE_SOAK = process.env['SOAK_WHOLE'] === '1'

/** Returns a setting that `--scale` must not multiply, such as a search depth, a duration or an interval. */
export const byTier = <T>(values: ByTier<T>): T => (IS_SOAK ? values.soak : values.test)

/** Returns the number of random samples for a test that only the soak runs: `count`, multiplied by `--scale`. */
export const soakSize = (count: number): number => Math.ceil(count * SOAK_SCALE)

/**
 * Returns the number of random samples for a test. The `test` count is enough to catch every bug planted for the test,
 * with a margin. The `soak` count should take seconds rather than minutes, and `--scale` multiplies it.
 */
export const sampleSize = ({ test, soak }: ByTier<number>): number => (IS_SOAK ? Math.max(test, soakSize(soak)) : test)

/**
 * Returns `soakSize(count)` consecutive cases of a long list in a soak of every file, from a place that its seed
 * chooses. A soak that names paths, titles or missions gets all cases.
 */
export const soakCases = <T>(cases: readonly T[], count: number): T[] =>
  cases.filter((_, index) => !IS_WHOLE_SOAK || (index + SOAK_SEED) % cases.length < soakSize(count))

/**
 * Returns the first `count` cases in both tiers, so list the hardest cases first. The soak adds the others, or
 * `soakCases` of them if `soakCount` is given.
 */
export const sampleCases = <T>(cases: readonly T[], count: number, soakCount = Infinity): T[] => [
  ...cases.slice(0, count),
  ...(IS_SOAK ? soakCases(cases.slice(count), soakCount) : []),
]

/** Returns seeds 1 to `count`, preceded by `regressionSeeds`, which exposed a bug that few other seeds did. */
export const seedsUpTo = (count: number, regressionSeeds: readonly number[] = []): number[] => [
  ...regressionSeeds,
  ...Array.from({ length: count }, (_, index) => index + 1),
]

/** Returns fast-check parameters: a fixed seed in both tiers, and `SOAK_SEED` in the soak. */
export const propertyRuns = (count: ByTier<number>): { numRuns: number; seed: number } => ({
  numRuns: sampleSize(count),
  seed: byTier({ test: 1, soak: SOAK_SEED }),
})
