import { setImmediate as nextTurn } from 'node:timers/promises'
import { Piscina } from 'piscina'
import { describe, expect, onTestFinished, test, vi } from 'vitest'
import { FairQueue } from '#server/coursework/replay/fair-queue.ts'
import { ReplayPool } from '#server/coursework/replay/pool.ts'
import type { ReplaySender } from '#server/coursework/replay/pool.ts'
import replay from '#server/coursework/replay/worker.ts'
import type { ReplayJob, ReplayVerdict } from '#server/coursework/replay/worker.ts'
import { encodeAttempt } from '#shared/lesson/homework/code/solution.ts'
import { partial } from '../../helpers/partial.ts'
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

  const ticket = { network: 'x', group: 'A', cost: 1, isLong: false }

  test('leaves its last slot to a short job', () => {
    const queue = new FairQueue(2)
    const started: boolean[] = []
    for (const isLong of [true, true, false, false])
      void queue.run({ ...ticket, isLong }, never, () => new Promise(() => void started.push(isLong)))
    expect(started).toEqual([true, false])
  })

  test('drops a waiting job whose sender has gone, and frees the slot of one that fails', async () => {
    const queue = new FairQueue(2)
    const sender = new AbortController()
    const work = vi.fn(() => Promise.reject(new Error('failed')))
    const results = Promise.allSettled([1, 2, 3].map(() => queue.run(ticket, sender.signal, work)))
    sender.abort()
    await results
    expect([work.mock.calls.length, queue.sizeOf('A')]).toEqual([2, 0])
  })

  test('forgets who was served once it is idle', async () => {
    const queue = new FairQueue(2)
    let order = ''
    const run = (network: string, cost = 1) =>
      queue.run({ network, group: network, cost, isLong: true }, never, async () => (order += network))
    await run('x', 100)
    await Promise.all([run('z'), run('y', 2), run('x')])
    expect(order).toBe('xzxy')
  })
})

describe('ReplayPool', () => {
  const long = taskOf('logical-clocks', { level: 'L2', nodes: 7 })
  const sender = (code: string, signal = never) => ({
    code,
    network: 'school',
    studentId: 'eve',
    isVerified: false,
    rank: 0,
    signal,
  })

  function openPool(cpuMsMax?: number): ReplayPool {
    const pool = new ReplayPool(cpuMsMax)
    onTestFinished(() => pool.close())
    return pool
  }

  /** Replaces the threads, which then never answer unless the test says so. */
  function stubThreads() {
    const run = vi.spyOn(Piscina.prototype, 'run').mockReturnValue(new Promise(() => {}))
    onTestFinished(() => run.mockRestore())
    return run
  }

  const FAILED: ReplayVerdict = { ok: false, refusal: 'does-not-follow' }

  test('has separate places for typed names, those whose codes have failed, and verified senders', async () => {
    const pool = openPool()
    stubThreads().mockResolvedValueOnce(FAILED)
    await pool.verify(sender('A'), long, 'forged')
    async function countPlaces(fields: Partial<ReplaySender>): Promise<number> {
      let count = 50
      for (let n = 0; n < 50; n++) pool.verify({ ...sender('A'), ...fields }, long, '').catch(() => count--)
      await nextTurn()
      return count
    }
    expect([
      await countPlaces({}),
      await countPlaces({ studentId: 'ada' }),
      await countPlaces({ isVerified: true }),
      await countPlaces({ code: 'B' }),
    ]).toEqual([2, 8, 40, 8])
  })

  test('gives the place of the latest typed name to an earlier one', async () => {
    const pool = openPool()
    stubThreads()
    const refused: number[] = []
    for (const rank of [11, 12, 13, 14, 18, 15, 16, 17, 19, 1])
      pool.verify({ ...sender('A'), rank }, long, '').catch(() => refused.push(rank))
    await nextTurn()
    expect(refused).toEqual([19, 18])
  })

  test('cancels a replay whose sender has gone, and counts it as a failure', async () => {
    vi.useFakeTimers()
    onTestFinished(() => void vi.useRealTimers())
    const pool = openPool()
    const run = stubThreads()
    const flags: unknown[] = []
    for (let n = 0; n < 4; n++) {
      const connection = new AbortController()
      run.mockImplementationOnce(async (job: ReplayJob) => {
        connection.abort('gone')
        flags.push(job.cancelled[0])
        return FAILED
      })
      await expect(pool.verify(sender('A', connection.signal), long, '')).rejects.toBe('gone')
    }
    expect(flags).toEqual([1, 1, 1, 1])
    run.mockResolvedValue(FAILED)
    await expect(pool.verify(sender('A'), long, '')).rejects.toMatchObject({ status: 429 })
  })

  test('never makes an instructor wait after failed codes', async () => {
    const pool = openPool()
    stubThreads().mockResolvedValue(FAILED)
    for (let n = 0; n < 5; n++) expect(await pool.verify({ ...sender('A'), studentId: null }, long, '')).toBe(FAILED)
  })

  test('gives up on a round that exceeds the memory limit, but not after another error', async () => {
    const pool = openPool()
    const run = stubThreads()
    const both = () =>
      Promise.allSettled([pool.verify(sender('A'), long, ''), pool.score('A', async () => partial({}))])
    run.mockRejectedValue(Object.assign(new Error('heap'), { code: 'ERR_WORKER_OUT_OF_MEMORY' }))
    expect(await both()).toMatchObject([{ value: { refusal: 'runaway' } }, { value: null }])
    run.mockRejectedValue(new Error('thread failed'))
    expect(await both()).toMatchObject([{ status: 'rejected' }, { status: 'rejected' }])
  })

  test('tells a page to retry once it is closed', async () => {
    const pool = openPool()
    stubThreads().mockResolvedValue(FAILED)
    await pool.close()
    await expect(pool.verify(sender('A'), long, '')).rejects.toMatchObject({ status: 503 })
  })

  test.each([
    ['is cancelled', 1, Infinity],
    ['has no CPU time left', 0, 0],
  ])('has a thread stop a replay that %s', (_title, cancelled, cpuMsMax) => {
    const job = { exercise: long.exercise, homeworkCode: 'forged', cpuMsMax, cancelled: Uint8Array.of(cancelled) }
    expect(replay(job)).toEqual({ ok: false, refusal: 'runaway' })
  })

  test('refuses a replay that exceeds its CPU time', { tags: 'slow' }, async () => {
    expect(await openPool(20).verify(sender('A'), long, encodeAttempt(long, solve(long).solution))).toEqual({
      ok: false,
      refusal: 'runaway',
    })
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
})
