import type { FaultParams, FaultRegistry } from '#shared/sim/model/fault.ts'
import { withLinkEffect, linkScope, withParams } from './definition.ts'
import type { FaultDefinition } from './definition.ts'
import { DRAWS, ensure, ensureDistribution, ensureMean, ensureProportion, normalCdf } from '../statistics.ts'
import { createTestNetwork } from '../test-network.ts'

/**
 * Checks latency distributions against their distribution functions, computed in floating point from median and spread.
 */

const HOUR_MS = 3_600_000
const CLAMP_MS = 120_000
/** The share of samples at or below median + spread, which corresponds to one standard deviation. */
const ONE_SIGMA_SHARE = normalCdf(1)
/** The number of e-foldings of the tail probability between the median and median + spread. */
const SPREAD_E_FOLDINGS = Math.log(0.5 / (1 - ONE_SIGMA_SHARE))

type Cdf = (ms: number) => number
const cdfs = {
  normal:
    (median: number, spread: number): Cdf =>
    ms =>
      normalCdf((ms - median) / spread),
  exponential:
    (median: number, spread: number): Cdf =>
    ms =>
      1 - Math.min(1, 0.5 * Math.exp((-SPREAD_E_FOLDINGS * (ms - median)) / spread)),
  'log-normal':
    (median: number, spread: number): Cdf =>
    ms =>
      ms <= 0 ? 0 : normalCdf(Math.log(ms / median) / Math.log(1 + spread / median)),
  pareto:
    (median: number, spread: number): Cdf =>
    ms =>
      ms <= 0 ? 0 : 1 - Math.min(1, 0.5 * (ms / median) ** (-SPREAD_E_FOLDINGS / Math.log(1 + spread / median))),
}

/** Adapts a distribution function to samples that are rounded down to whole ms and clamped to 0 to two minutes. */
const rounded =
  (cdf: Cdf): Cdf =>
  k =>
    k < 0 ? 0 : k >= CLAMP_MS ? 1 : cdf(k + 1)

const paramsOf = (shape: string, extraMs: number, spreadMs: number, more: FaultParams = {}): FaultParams => ({
  from: ['A'],
  to: ['B'],
  share: 100,
  correlation: 0,
  shape,
  extraMs,
  spreadMs,
  ...more,
})

/** Samples the extra latency of messages sent at `timesMs(n)` over a link without base latency. */
function sampleLatencies(
  registry: FaultRegistry,
  params: FaultParams,
  timesMs: (n: number) => number = () => 0,
  draws = DRAWS,
): number[] {
  const wire = createTestNetwork(registry, [{ type: 'latency', params }])
  return Array.from({ length: draws }, (_, n) => wire.copies(`A>B note x #${n}`, timesMs(n))[0]?.ms ?? -1)
}

function checkConstant(registry: FaultRegistry): void {
  ensure(
    sampleLatencies(registry, paramsOf('constant', 2_500, 1_000)).every(ms => ms === 2_500),
    'constant latency does not vary',
  )
}

function checkUniform(registry: FaultRegistry): void {
  for (const [extraMs, spreadMs, minMs, maxMs] of [
    [500, 250, 250, 750],
    [300, 400, 0, 600],
  ] as const) {
    const ms = sampleLatencies(registry, paramsOf('uniform', extraMs, spreadMs))
    ensureDistribution(
      ms,
      k => Math.min(1, Math.max(0, (k - minMs + 1) / (maxMs - minMs + 1))),
      `uniform ${minMs} to ${maxMs}`,
    )
    // An off-by-one bound is too small for the statistical test, so check that both bounds are reached exactly.
    ensure(ms.reduce((min, value) => Math.min(min, value)) === minMs, `the minimum is ${minMs}`)
    ensure(ms.reduce((max, value) => Math.max(max, value)) === maxMs, `the maximum is ${maxMs}`)
  }
}

/** Pairs of median and spread. The second of each shape reaches a clamp. */
const TAILS = {
  normal: [
    [1_000, 200],
    [300, 500],
  ],
  exponential: [
    [1_000, 800],
    [500, 1_500],
  ],
  'log-normal': [
    [2_500, 1_000],
    [40_000, 20_000],
  ],
  pareto: [
    [2_500, 1_000],
    [500, 1_500],
  ],
} as const

function checkTail(registry: FaultRegistry, shape: keyof typeof TAILS): void {
  for (const [median, spread] of TAILS[shape]) {
    ensureDistribution(
      sampleLatencies(registry, paramsOf(shape, median, spread)),
      rounded(cdfs[shape](median, spread)),
      `${shape} ${median}, ${spread}`,
    )
  }
}

function checkShare(registry: FaultRegistry): void {
  const ms = sampleLatencies(registry, paramsOf('uniform', 500, 250, { share: 30 }))
  const late = ms.filter(value => value > 0)
  ensureProportion(late.length, DRAWS, 0.3, 'proportion of delayed messages')
  ensureDistribution(late, k => Math.min(1, Math.max(0, (k - 249) / 501)), 'distribution of the delays')
}

const APART_MS = 200_000
/** Fourth moment of a uniform distribution whose variance is 1. */
const KURTOSIS = 1.8

/** Checks the correlation of pairs of seconds k apart. The pairs are far enough from each other to be independent. */
function checkCorrelation(registry: FaultRegistry): void {
  const params = paramsOf('uniform', 5_000, 4_000, { correlation: 90 })
  const uniformCdf: Cdf = k => Math.min(1, Math.max(0, (k - 999) / 8_001))
  const deviation = Math.sqrt((8_001 ** 2 - 1) / 12)
  const first = sampleLatencies(registry, params, n => HOUR_MS + n * APART_MS)
  ensureDistribution(first, uniformCdf, 'distribution of correlated latency')
  for (const k of [1, 5]) {
    const later = sampleLatencies(registry, params, n => HOUR_MS + n * APART_MS + k * 1_000)
    const products = first.map((ms, n) => ((ms - 5_000) * ((later[n] ?? 0) - 5_000)) / deviation ** 2)
    const expected = 0.9 ** k
    const standardError = Math.sqrt((expected * KURTOSIS + (1 - expected) - expected ** 2) / DRAWS)
    ensureMean(
      products.reduce((sum, value) => sum + value, 0) / DRAWS,
      expected,
      standardError,
      `correlation ${k} s apart`,
    )
  }
  const within = sampleLatencies(registry, params, n => HOUR_MS + (n % 1_000), 1_000)
  ensure(
    within.every(ms => ms === within[0]),
    'messages sent in the same second have the same delay',
  )
}

const scaled = (name: string, factor: number) =>
  withParams(params => ({ ...params, [name]: Number(params[name]) * factor }))
const uniformBy = (minMs: number, maxMs: number) =>
  withLinkEffect(effect => ({
    ...effect,
    ...(effect.latency?.shape === 'uniform'
      ? {
          latency: {
            ...effect.latency,
            minMs: effect.latency.minMs + minMs,
            maxMs: effect.latency.maxMs + maxMs,
          },
        }
      : {}),
  }))
const asShape = (shape: string) => withParams(params => ({ ...params, shape }))

export const latency: FaultDefinition = {
  sample: {
    from: ['A', 'B'],
    to: ['B', 'C', 'E'],
    extraMs: 700,
    spreadMs: 300,
    share: 90,
    shape: 'exponential',
    correlation: 0,
  },
  scope: linkScope,
  checks: {
    'constant latency': {
      verify: checkConstant,
      mutants: { '1 ms short': withParams(params => ({ ...params, extraMs: Number(params['extraMs']) - 1 })) },
    },
    'uniform distribution': {
      verify: checkUniform,
      mutants: {
        'never reaches its upper end': uniformBy(0, -1),
        'begins 1 ms late': uniformBy(1, 0),
        'is normal': asShape('normal'),
      },
    },
    'normal distribution': {
      verify: registry => checkTail(registry, 'normal'),
      mutants: {
        'has a spread 5% too large': scaled('spreadMs', 1.05),
        'has a median 1% too low': scaled('extraMs', 0.99),
      },
    },
    'exponential distribution': {
      verify: registry => checkTail(registry, 'exponential'),
      mutants: { 'has a spread 5% too small': scaled('spreadMs', 0.95) },
    },
    'log-normal distribution': {
      verify: registry => checkTail(registry, 'log-normal'),
      mutants: { 'has a median 2% too high': scaled('extraMs', 1.02), 'is a Pareto distribution': asShape('pareto') },
    },
    'Pareto distribution': {
      verify: registry => checkTail(registry, 'pareto'),
      mutants: { 'has a spread 5% too large': scaled('spreadMs', 1.05), 'is log-normal': asShape('log-normal') },
    },
    'proportion of affected messages': { verify: checkShare, mutants: { 'is 3% too small': scaled('share', 0.97) } },
    'its correlation': {
      verify: checkCorrelation,
      mutants: { 'is 3% too small': scaled('correlation', 0.97), 'is missing': scaled('correlation', 0) },
    },
  },
}
