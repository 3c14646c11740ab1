import { describe, expect, test } from 'vitest'
import { draw } from '#shared/sim/engine/random.ts'
import { LOG_NORMAL_QUANTILES, sampleLatencyMs } from '#shared/sim/network/latency.ts'
import type { LatencyDistribution } from '#shared/sim/model/types.ts'

const human: LatencyDistribution = { shape: 'log-normal', medianMs: 2_500, minMs: 1_500, maxMs: 6_000 }
const shapes: Exclude<LatencyDistribution, { shape: 'tail' }>[] = [
  human,
  { shape: 'uniform', minMs: 200, maxMs: 600 },
  { shape: 'constant', ms: 40 },
]

describe.each(shapes)('$shape', shape => {
  const max = shape.shape === 'constant' ? shape.ms : shape.maxMs
  const min = shape.shape === 'constant' ? shape.ms : shape.minMs

  test('gives whole ms within its range, including for extreme draws', () => {
    for (const bits of [0, 1, 2 ** 31, 2 ** 32 - 2, 2 ** 32 - 1]) {
      const ms = sampleLatencyMs(shape, bits)
      expect(Number.isInteger(ms) && ms >= min && ms <= max, `${bits} gives ${ms}`).toBe(true)
    }
    expect(sampleLatencyMs(shape, 0)).toBe(min)
    expect(sampleLatencyMs(shape, 2 ** 32 - 1)).toBe(max)
  })

  test('is monotonic in the draw, as an inverse distribution function must be', () => {
    let last = -1
    for (let bits = 0; bits < 2 ** 32; bits += 999_983) {
      const ms = sampleLatencyMs(shape, bits)
      expect(ms).toBeGreaterThanOrEqual(last)
      last = ms
    }
  })
})

test('the human-scale latency has a median near 2.5 s and log-normal tails', () => {
  const samples = Array.from({ length: 20_000 }, (_, n) => sampleLatencyMs(human, draw(3, 'latency', 0, n))).toSorted(
    (a, b) => a - b,
  )
  const quantile = (share: number): number => samples[Math.floor(samples.length * share)] ?? 0
  expect(Math.abs(quantile(0.5) - 2_500)).toBeLessThan(40)
  // exp(0.4 z) of the standard normal quantiles -1.2816 and 1.2816.
  expect(Math.abs(quantile(0.1) - 2_500 * 0.5989)).toBeLessThan(40)
  expect(Math.abs(quantile(0.9) - 2_500 * 1.6697)).toBeLessThan(80)
})

test('the quantile table is increasing and symmetric on a log scale', () => {
  expect(LOG_NORMAL_QUANTILES).toHaveLength(257)
  expect(LOG_NORMAL_QUANTILES[128]).toBe(4_096)
  for (let i = 1; i <= 256; i++) expect(LOG_NORMAL_QUANTILES[i]).toBeGreaterThan(LOG_NORMAL_QUANTILES[i - 1] ?? 0)
  // Median 1: the quantiles of p and 1 - p are reciprocal, to the rounding of the smaller one.
  for (let i = 0; i <= 256; i++) {
    const product = (LOG_NORMAL_QUANTILES[i] ?? 0) * (LOG_NORMAL_QUANTILES[256 - i] ?? 0)
    expect(Math.abs(product / 4_096 ** 2 - 1)).toBeLessThan(0.001)
  }
})
