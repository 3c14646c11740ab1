import { describe, expect, onTestFinished, test, vi } from 'vitest'
import { FairQueue } from '#server/work/replay/fair-queue.ts'
import { ReplayPool } from '#server/work/replay/pool.ts'
import { encodeAttempt } from '#shared/lesson/homework/code/solution.ts'
import { solve, taskOf } from '../../shared/lesson/homework/solved.ts'

const never = new AbortController().signal

describe('FairQueue', () => {
  /** Queues jobs, written as `NETWORK CLASS COST`, and returns their classes in the order in which they started. */
  async function startOrder(jobs: readonly string[]): Promise<string> {
    const queue = new FairQueue(2)
    let order = ''
    await Promise.all(
      jobs.map(job => {
        const [network = '', group = '', cost] = job.split(' ')
        return queue.run({ network, group, cost: Number(cost), isLong: true }, never, async () => {
          order += group
        })
      }),
    )
    return order
  }

  test('networks take turns, and so do the classes of a network', async () => {
    expect(await startOrder(['x A 1', 'x A 1', 'x A 1', 'x B 1', 'x C 1', 'y Z 1'])).toBe('AZBCAA')
  })

  test('a cheap job overtakes costly jobs from its own network', async () => {
    expect(await startOrder(['x A 9', 'x B 9', 'x C 9', 'x D 1'])).toBe('ADBC')
  })
})

describe('ReplayPool', () => {
  const long = taskOf('logical-clocks', { level: 'L3', nodes: 7, minutes: 10 })
  const longCode = encodeAttempt(long, { moves: [], fingerprint: 0 })
  const sender = (code: string, signal = never) => ({
    code,
    network: 'school',
    studentId: 'eve',
    isVerified: false,
    signal,
  })

  function openPool(cpuMsMax?: number): ReplayPool {
    const pool = new ReplayPool(cpuMsMax)
    onTestFinished(() => pool.close())
    return pool
  }

  test('refuses a replay that exceeds its CPU time', { tags: 'slow' }, async () => {
    expect(await openPool(20).verify(sender('A'), long, longCode)).toEqual({ ok: false, refusal: 'runaway' })
  })

  test('makes a student wait longer after each failed code, from the fourth', { tags: 'slow' }, async () => {
    const pool = openPool()
    vi.useFakeTimers({ toFake: ['Date', 'setTimeout', 'clearTimeout'] })
    onTestFinished(() => void vi.useRealTimers())
    const replayedAtS: number[] = []
    for (let atS = 0; atS < 20; atS++) {
      await pool.verify(sender('A'), long, 'forged').then(
        () => replayedAtS.push(atS),
        () => {},
      )
      vi.advanceTimersByTime(1_000)
    }
    expect(replayedAtS).toEqual([0, 1, 2, 3, 4, 6, 10, 18])
  })

  test(
    'verifies a short round while long ones fill the queue, and drops those when their sender has gone',
    { tags: 'slow' },
    async () => {
      const pool = openPool()
      const controller = new AbortController()
      const outcomes = Array.from({ length: 9 }, () =>
        pool.verify(sender('A', controller.signal), long, longCode).catch((error: unknown) => error),
      )
      const short = taskOf('election')
      const { solution } = solve(short, 0)
      expect(await pool.verify(sender('B'), short, encodeAttempt(short, solution))).toMatchObject({
        result: { result: { moves: { right: expect.toSatisfy(count => count > 0) } } },
      })
      controller.abort('gone')
      expect(await Promise.all(outcomes)).toMatchObject([...Array.from({ length: 8 }, () => 'gone'), { status: 429 }])
    },
  )
})
