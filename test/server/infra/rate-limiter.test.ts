import { afterEach, beforeEach, expect, test, vi } from 'vitest'
import { RateLimiter } from '#server/infra/rate-limiter.ts'

beforeEach(() => void vi.useFakeTimers())
afterEach(() => void vi.useRealTimers())

const consumeAtOnce = (limiter: RateLimiter, count: number): Promise<boolean[]> =>
  Promise.all(Array.from({ length: count }, () => limiter.consume('a')))

test('admits exactly its points from parallel calls, for each key and window', async () => {
  const limiter = new RateLimiter({ points: 2, windowS: 1 })
  expect(await consumeAtOnce(limiter, 4)).toEqual([true, true, false, false])
  expect([await limiter.consume('a', 0), await limiter.consume('b', 0)]).toEqual([false, true])
  vi.advanceTimersByTime(1_001)
  expect(await limiter.consume('a')).toBe(true)
})

test('refunds a point only within its window', async () => {
  const limiter = new RateLimiter({ points: 1, windowS: 1 })
  await limiter.consume('a')
  await limiter.refund('a')
  expect(await limiter.consume('a')).toBe(true)
  vi.advanceTimersByTime(1_001)
  await limiter.refund('a')
  expect(await consumeAtOnce(limiter, 2)).toEqual([true, false])
})

test('holds a bounded number of keys', async () => {
  const limiter = new RateLimiter({ points: 1, windowS: 300 })
  await Promise.all(Array.from({ length: 10_500 }, (_, n) => limiter.consume(`address ${n}`)))
  expect(vi.getTimerCount()).toBe(10_000)
})
