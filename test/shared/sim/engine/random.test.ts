import { expect, test } from 'vitest'
import { draw, drawBetween, scaleToRange, threefry } from '#shared/sim/engine/random.ts'
import { finalizeHash, hashOneOffText, hashText, checksumHex } from '#shared/sim/engine/hash.ts'

/** The known-answer vectors of Random123 1.14 (`kat_vectors`, threefry2x32, 20 rounds). */
const testVectors = [
  { key: [0, 0], counter: [0, 0], output: [0x6b200159, 0x99ba4efe] },
  { key: [0xffffffff, 0xffffffff], counter: [0xffffffff, 0xffffffff], output: [0x1cb996fc, 0xbb002be7] },
  { key: [0x13198a2e, 0x03707344], counter: [0x243f6a88, 0x85a308d3], output: [0xc4923a9c, 0x483df7a0] },
] as const

test.each(testVectors)('Threefry-2x32-20 gives the published answer for the key $key', ({ key, counter, output }) => {
  expect(threefry(key[0], key[1], counter[0], counter[1])).toBe(output[0])
  expect(threefry(key[0], key[1], counter[0], counter[1], true)).toBe(output[1])
})

test('a draw depends on each of seed, purpose, key and n, and on nothing else', () => {
  const base = draw(7, 'latency', 1, 0)
  expect(draw(7, 'latency', 1, 0)).toBe(base)
  const others = [
    draw(8, 'latency', 1, 0),
    draw(7, 'loss', 1, 0),
    draw(7, 'latency', 2, 0),
    draw(7, 'latency', 1, 1),
    draw(7 + 2 ** 32, 'latency', 1, 0),
    draw(2 ** 53 - 1, 'latency', 1, 0),
  ]
  expect(new Set([base, ...others]).size).toBe(7)
  for (const value of [base, ...others]) expect(Number.isInteger(value) && value >= 0 && value < 2 ** 32).toBe(true)
})

test('draws stay within their range, reach both ends and are uniform', () => {
  expect(scaleToRange(0, -5, 5)).toBe(-5)
  expect(scaleToRange(2 ** 32 - 1, -5, 5)).toBe(5)
  expect(scaleToRange(2 ** 32 - 1, 0, 2 ** 21 - 1)).toBe(2 ** 21 - 1)
  expect(scaleToRange(12_345, 3, 3)).toBe(3)
  const counts = Array.from({ length: 10 }, () => 0)
  for (let n = 0; n < 20_000; n++)
    counts[drawBetween(1, 'die', 0, n, 0, 9)] = (counts[drawBetween(1, 'die', 0, n, 0, 9)] ?? 0) + 1
  // 2000 expected each; six standard deviations are 255.
  for (const count of counts) expect(Math.abs(count - 2_000)).toBeLessThan(255)
})

test('neighbouring seeds do not give shifted copies of one stream', () => {
  const stream = (seed: number): number[] => Array.from({ length: 200 }, (_, n) => draw(seed, 'x', 0, n))
  const first = new Set(stream(1))
  expect(stream(2).filter(value => first.has(value))).toEqual([])
})

test('hashes are the same with a warm, cold or evicted cache', () => {
  const texts = Array.from({ length: 10_000 }, (_, n) => `text ${n}`)
  const first = texts.map(text => hashText(text))
  expect(texts.map(text => hashText(text))).toEqual(first)
  expect(texts.map(text => hashOneOffText(text))).toEqual(first)
  expect(new Set(first).size).toBeGreaterThan(9_990)
  expect(checksumHex('')).toMatch(/^[0-9a-f]{8}$/)
  // MurmurHash3's finaliser, from its published definition.
  expect([finalizeHash(0), finalizeHash(1), finalizeHash(0xffffffff)]).toEqual([0, 0x514e28b7, 0x81f16f39])
})
