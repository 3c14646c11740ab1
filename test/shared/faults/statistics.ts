import { byTier } from '../../helpers/sample-sizes.ts'

/** Thrown by a check when a measurement differs from the definition. Any other error is a bug in the test. */
export class Deviation extends Error {
  override name = 'Deviation'
}

export function ensure(condition: boolean, description: string): asserts condition {
  if (!condition) throw new Deviation(description)
}

/** The sample size of a statistical test. */
export const DRAWS = byTier({ test: 25_000, soak: 100_000 })

/** Compares two values as JSON. The error shows the first position at which they differ. */
export function ensureEqual(actual: unknown, expected: unknown, description: string): void {
  const [a, b] = [JSON.stringify(actual), JSON.stringify(expected)]
  if (a === b) return
  let offset = 0
  while (a?.[offset] === b?.[offset]) offset++
  const near = (text: string | undefined): string => String(text).slice(Math.max(0, offset - 60), offset + 60)
  throw new Deviation(`${description}: ...${near(a)}... is not ...${near(b)}...`)
}

/** Checks that a sample mean is within three standard errors of the expected value. */
export function ensureMean(mean: number, expected: number, standardError: number, description: string): void {
  ensure(
    Math.abs(mean - expected) <= 3 * standardError,
    `${description}: ${mean} is ${((mean - expected) / standardError).toFixed(1)} standard errors off ${expected}`,
  )
}

/** Checks that `hits` out of `draws` independent trials is within three standard errors of the expected proportion. */
export function ensureProportion(hits: number, draws: number, expected: number, description: string): void {
  ensureMean(hits / draws, expected, Math.sqrt((expected * (1 - expected)) / draws), description)
}

/**
 * Kolmogorov's critical value at the 0.1% level, times the square root of the sample size. For a discrete distribution,
 * the true significance level is even lower.
 */
const KOLMOGOROV = 1.9495

/** Checks with the Kolmogorov-Smirnov test that integer samples follow the distribution function `cdf`. */
export function ensureDistribution(samples: readonly number[], cdf: (k: number) => number, description: string): void {
  const sorted = Float64Array.from(samples).sort()
  let worst = 0
  let worstAt = 0
  const compare = (k: number, share: number): void => {
    const distance = Math.abs(share - cdf(k))
    if (distance > worst) {
      worst = distance
      worstAt = k
    }
  }
  for (let n = 0; n < sorted.length; n++) {
    const k = sorted[n] as number
    // The empirical distribution is constant between samples, so the largest distance is just before the next one.
    if (n === 0 || sorted[n - 1] !== k) compare(k - 1, n / sorted.length)
    if (sorted[n + 1] !== k) compare(k, (n + 1) / sorted.length)
  }
  const critical = KOLMOGOROV / Math.sqrt(sorted.length)
  ensure(
    worst <= critical,
    `${description}: the distribution is ${worst.toFixed(5)} off at ${worstAt}, more than ${critical.toFixed(5)}`,
  )
}

/**
 * Returns the standard normal distribution function at z, using its series near the middle and the continued fraction
 * of Mills' ratio in the tails.
 */
export function normalCdf(z: number): number {
  const density = Math.exp((-z * z) / 2) / Math.sqrt(2 * Math.PI)
  if (Math.abs(z) < 3) {
    let term = z
    let sum = z
    for (let n = 3; Math.abs(term) > 1e-17; n += 2) {
      term *= (z * z) / n
      sum += term
    }
    return 0.5 + density * sum
  }
  let fraction = 0
  for (let n = 60; n > 0; n--) fraction = n / (Math.abs(z) + fraction)
  const tail = density / (Math.abs(z) + fraction)
  return z > 0 ? 1 - tail : tail
}
