/**
 * How many random draws a test makes. `npm test` makes as many as still find every fault that is planted for it, with a
 * margin; `npm run soak` runs the same tests with all of them.
 */
export const draws = (count: { test: number; soak: number }): number =>
  import.meta.env.MODE === 'soak' ? count.soak : count.test

/** Cases of one kind, the hardest first: `npm test` takes the first `count` of them, `npm run soak` all. */
export const firstOf = <T>(cases: readonly T[], count: number): T[] =>
  cases.slice(0, draws({ test: count, soak: cases.length }))

/** Seeds 1 to `count`. Before them come those of `hard`, which showed a fault when few others did. */
export const seedsTo = (count: number, hard: readonly number[] = []): number[] => [
  ...hard,
  ...Array.from({ length: count }, (_, at) => at + 1),
]

/**
 * Settings of a property of fast-check: the same values each time in `npm test`, where a failure has to come again, and
 * new ones in `npm run soak`, which prints the seed of what fails.
 */
export const runs = (count: { test: number; soak: number }): { numRuns: number; seed?: number } =>
  import.meta.env.MODE === 'soak' ? { numRuns: count.soak } : { numRuns: count.test, seed: 1 }
