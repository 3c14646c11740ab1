import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest'
import { ClassLog, ignoreNotStored, RoundLog } from '#server/round/class-log.ts'
import type { NotStoredError } from '#server/round/class-log.ts'
import { storeErrors } from '#server/store/errors.ts'
import { holdNext } from '../store/hold.ts'
import { memoryStore } from '../store/memory.ts'
import { aClass, anInput, aWatermark } from '../store/samples.ts'

async function setUp() {
  const store = memoryStore()
  await store.createClass(aClass('C'))
  const events = {
    failed: vi.fn(),
    recovered: vi.fn(),
    lost: vi.fn(),
  }
  const log = new ClassLog(store, 'C', 1, events)
  /** Appends inputs, and resolves to `stored` or to the reason why they were not. */
  const append = (...seqs: number[]) =>
    log.append(seqs.map(seq => anInput(seq))).then(
      () => 'stored',
      (error: NotStoredError) => error.reason.code,
    )
  const stored = async () => (await store.read('C')).map(({ clientSeq }) => clientSeq)
  return { store, events, log, append, stored }
}

const FAILED = storeErrors.storageFailed('the disk is gone')

beforeEach(() => void vi.useFakeTimers({ toFake: ['setTimeout'] }))
afterEach(() => void vi.useRealTimers())

describe('ClassLog', () => {
  test('writes simultaneous appends together, and leaves no gap if that write is rejected', async () => {
    const { store, append, stored } = await setUp()
    const write = holdNext(store, 'append')
    const outcomes = [append(1), append(2)]
    await write.reached
    outcomes.push(append(3), append(4))
    write.release(storeErrors.overloaded())
    expect(await Promise.all(outcomes)).toEqual(['storage-overloaded', 'storage-overloaded', 'stored', 'stored'])
    expect(await stored()).toEqual([3, 4])
  })

  test('knows an input while it is in flight, and forgets it if it was not stored', async () => {
    const { store, log, append } = await setUp()
    holdNext(store, 'append').release(storeErrors.overloaded())
    const outcome = append(1)
    expect(log.priorAppend('seat:1', 1)).toBeDefined()
    await outcome
    expect(log.priorAppend('seat:1', 1)).toBeUndefined()
  })

  test("continues after the loaded records, and after each author's highest number", async () => {
    const { log } = await setUp()
    log.load([
      { ...anInput(7), seq: 1 },
      { ...anInput(3), seq: 2 },
    ])
    log.load([])
    expect([log.lastSeq, log.nextSeq('seat:1'), log.nextSeq('other')]).toEqual([2, 8, 1])
  })

  test('queues at most 1,024 appends', async () => {
    const { append } = await setUp()
    expect((await Promise.all(Array.from({ length: 1_025 }, () => append()))).slice(-2)).toEqual([
      'stored',
      'storage-overloaded',
    ])
  })

  test('closes after its pending appends, and rejects later ones', async () => {
    const { log, append } = await setUp()
    void append(1)
    await log.close()
    expect([log.lastSeq, await append(2)]).toEqual([1, 'class-moved'])
  })

  test('reports a refusal without a recovery, and keeps the class', async () => {
    const { store, events, append } = await setUp()
    holdNext(store, 'append').release(storeErrors.storageRefused('no right'))
    expect([await append(1), await append(1)]).toEqual(['storage-refused', 'stored'])
    expect([events.failed.mock.calls, events.recovered.mock.calls]).toEqual([[[expect.any(String), true]], []])
  })

  test('writes nothing more once it has lost the class', async () => {
    const { store, events, append } = await setUp()
    holdNext(store, 'append').release(storeErrors.staleOwner('C', 1, 2))
    expect([await append(1), await append(2)]).toEqual(['class-moved', 'class-moved'])
    expect(events.lost).toHaveBeenCalledOnce()
  })
})

describe('a write with an unknown outcome', () => {
  test.each([
    [true, 'stored', [1, 2, 3]],
    [false, 'write-failed', [1, 3]],
  ])('is settled only once the store says whether it has it (%s)', async (isStored, outcome, seqs) => {
    const { store, events, append, stored } = await setUp()
    await append(1)
    if (isStored) await store.append('C', 1, 2, [anInput(2)])
    holdNext(store, 'append').release(FAILED)
    holdNext(store, 'lastSeq').release(FAILED)
    const settled = vi.fn()
    void append(2).then(settled)
    await vi.advanceTimersByTimeAsync(499)
    expect([events.failed.mock.calls.length, settled.mock.calls]).toEqual([1, []])
    await vi.advanceTimersByTimeAsync(1)
    expect([events.recovered.mock.calls, settled.mock.calls]).toEqual([[[false]], [[outcome]]])
    await append(3)
    expect(await stored()).toEqual(seqs)
  })

  test("is not mistaken for the next owner's records", async () => {
    const { store, append } = await setUp()
    await store.acquire('C')
    await store.append('C', 2, 1, [aWatermark(1)])
    holdNext(store, 'append').release(FAILED)
    expect(await append(1)).toBe('class-moved')
  })

  test('is given up once the log has been closed', async () => {
    const { store, log, append } = await setUp()
    for (const name of ['append', 'lastSeq'] as const) holdNext(store, name).release(FAILED)
    const [outcome] = await Promise.all([append(1), log.close(), vi.advanceTimersByTimeAsync(500)])
    expect(outcome).toBe('class-moved')
  })
})

describe('RoundLog', () => {
  test('gives the idempotency key to the first record only', async () => {
    const { log, stored } = await setUp()
    await new RoundLog(log, 1).append(
      [0, 1].map(cluster => ({ cluster, entry: { t: 'watermark', toMs: 1 } })),
      { author: 'host', seq: 5 },
    )
    expect(await stored()).toEqual([5, null])
  })

  test('does not ignore a bug as it does a failed write', () => {
    expect(() => ignoreNotStored(new Error('bug'))).toThrow('bug')
  })
})
