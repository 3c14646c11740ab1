import { draws } from '../../draws.ts'

/** Thrown by a check when a measurement differs from the definition. Any other error is a bug in the test. */
export class Deviation extends Error {
  override name = 'Deviation'
}

export function ensure(holds: boolean, what: string): asserts holds {
  if (!holds) throw new Deviation(what)
}

/** The sample size of a statistical test. */
export const DRAWS = draws({ test: 25_000, soak: 100_000 })

/** Compares two values as JSON. The error shows the first position at which they differ. */
export function ensureEqual(found: unknown, wanted: unknown, what: string): void {
  const [a, b] = [JSON.stringify(found), JSON.stringify(wanted)]
  if (a === b) return
  let at = 0
  while (a?.[at] === b?.[at]) at++
  const near = (text: string | undefined): string => String(text).slice(Math.max(0, at - 60), at + 60)
  throw new Deviation(`${what}: ...${near(a)}... is not ...${near(b)}...`)
}

/** Checks that a sample mean is within three standard errors of the expected value. */
export function ensureMean(mean: number, wanted: number, standardError: number, what: string): void {
  ensure(
    Math.abs(mean - wanted) <= 3 * standardError,
    `${what}: ${mean} is ${((mean - wanted) / standardError).toFixed(1)} standard errors off ${wanted}`,
  )
}

/** Checks that `hits` out of `draws` independent trials is within three standard errors of the expected proportion. */
export function ensureShare(hits: number, draws: number, wanted: number, what: string): void {
  ensureMean(hits / draws, wanted, Math.sqrt((wanted * (1 - wanted)) / draws), what)
}

/**
 * Kolmogorov's critical value at the 0.1% level, times the square root of the sample size. For a discrete distribution,
 * the true significance level is even lower.
 */
const KOLMOGOROV = 1.9495

/** Checks with the Kolmogorov-Smirnov test that integer samples follow the distribution function `cdf`. */
export function ensureDistribution(drawn: readonly number[], cdf: (k: number) => number, what: string): void {
  const sorted = Float64Array.from(drawn).sort()
  let worst = 0
  let worstAt = 0
  const look = (k: number, share: number): void => {
    const off = Math.abs(share - cdf(k))
    if (off > worst) {
      worst = off
      worstAt = k
    }
  }
  for (let n = 0; n < sorted.length; n++) {
    const k = sorted[n] as number
    // The empirical distribution is constant between samples, so the largest distance is just before the next one.
    if (n === 0 || sorted[n - 1] !== k) look(k - 1, n / sorted.length)
    if (sorted[n + 1] !== k) look(k, (n + 1) / sorted.length)
  }
  const critical = KOLMOGOROV / Math.sqrt(sorted.length)
  ensure(
    worst <= critical,
    `${what}: the distribution is ${worst.toFixed(5)} off at ${worstAt}, more than ${critical.toFixed(5)}`,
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
