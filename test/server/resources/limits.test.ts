import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest'
import { lobbyFields } from '#server/class/lobby.ts'
import { DiskQuota, estimateRecordBytes } from '#server/class/resources/disk-quota.ts'
import { MemoryBudget } from '#server/class/resources/memory-budget.ts'
import type { MemoryTenant } from '#server/class/resources/memory-budget.ts'
import { FINISHED_ROUND_LINGER_MS, UNLOAD_UNWATCHED_AFTER_MS } from '#server/class/resources/round-loader.ts'
import type { NewRecord } from '#server/store/types.ts'
import { noticesOf, openSmallClass, OVERLOADED } from '../class/small-class.ts'
import { CODE, removeStudent } from '../harness/session.ts'
import { holdNext } from '../store/hold.ts'
import { aWatermark } from '../store/samples.ts'

// The memory budget checks its rounds on an interval, for which these tests call `check`.
beforeEach(() => void vi.useFakeTimers({ toFake: ['setInterval', 'clearInterval'] }))
afterEach(() => void vi.useRealTimers())

const recordOf = (body: NewRecord['body']): NewRecord => ({ ...aWatermark(0), body })

describe('the disk quota', () => {
  test('counts a record in UTF-8, with 100 bytes for its row', () =>
    expect(estimateRecordBytes(recordOf('é'))).toBe(104))

  test('warns once at 80%, and reports every write from 100% on', () => {
    const events: string[] = []
    let count = 0
    const quota = new DiskQuota(1_040, {
      low: () => events.push(`low ${count}`),
      exceeded: () => events.push(`exceeded ${count}`),
    })
    while (++count <= 11) quota.charge([recordOf('é')])
    expect(events).toEqual(['low 8', 'exceeded 10', 'exceeded 11'])
  })

  test.each([
    [1_160, true],
    [1_161, false],
  ])('counts the header and ten facts of a finished round as at least %i bytes: %s', (bytes, isFull) => {
    const closed = recordOf({ t: 'closed', facts: 10 })
    const quota = new DiskQuota(estimateRecordBytes(closed) + bytes, { low() {}, exceeded() {} })
    quota.count([closed])
    expect(quota.refusal !== null).toBe(isFull)
  })

  test('ends the round once, tells everybody, and allows no other, even after a restart', async () => {
    const { instructor, ada, run, command, finish, restart, logged } = await openSmallClass('round', {
      diskBytesMax: 1,
    })
    await finish()
    expect([instructor, ada].map(noticesOf)).toEqual([['class-quota-exceeded'], ['class-quota-exceeded']])
    expect(await logged('end')).toHaveLength(1)
    await run({ kind: 'brief' })
    expect(await command({ kind: 'start', chaos: false })).toBe('class-quota-exceeded')
    const restored = await restart()
    await restored.loadLog()
    expect(restored.quota.refusal).not.toBeNull()
  })

  test('ends the round at the next write if the first attempt is not stored', async () => {
    const { session, store, clock, run, logged } = await openSmallClass('round')
    await run({ kind: 'pause' })
    session.quota.count([recordOf({ t: 'closed', facts: 1e9 })])
    holdNext(store, 'append').release(OVERLOADED)
    session.quota.charge([])
    await clock.settle()
    expect(await logged('end')).toEqual([])
    await run({ kind: 'set-clocks', cluster: null })
    expect(await logged('end')).toHaveLength(1)
  })
})

describe('the memory budget', () => {
  test.each([
    [20, []],
    [19, [3]],
    [16, [3, 5]],
    [11, [3, 5, 8]],
  ])('of %i bytes evicts from the heaviest network, unused and then large rounds first: %j', (bytesMax, expected) => {
    const budget = new MemoryBudget(bytesMax)
    const evicted: number[] = []
    for (const [network, heapBytes, isInUse] of [
      ['home', 8, false],
      ['school', 4, true],
      ['school', 5, true],
      ['school', 3, false],
    ] as const) {
      const tenant: MemoryTenant = {
        network,
        heapBytes,
        isInUse,
        check() {},
        evict() {
          evicted.push(heapBytes)
          budget.delete(tenant)
        },
      }
      budget.add(tenant)
    }
    vi.advanceTimersByTime(250)
    expect(evicted).toEqual(expected)
  })

  test('keeps checking the other rounds when one has left', () => {
    const budget = new MemoryBudget()
    const staying = { network: '', heapBytes: 0, isInUse: false, check: vi.fn(), evict() {} }
    const leaving = { ...staying }
    for (const tenant of [staying, leaving]) budget.add(tenant)
    budget.delete(leaving)
    vi.advanceTimersByTime(250)
    expect(staying.check).toHaveBeenCalledOnce()
  })
})

describe('RoundLoader', () => {
  async function setUp(phase: 'round' | 'debrief') {
    const memory = new MemoryBudget()
    const room = await openSmallClass(phase, { memory })
    await room.clock.advance(100)
    const { roundLoader } = room.session
    /** Returns whether the round is in memory after some time, in which no timer fires. */
    async function isLoadedAfter(ms: number): Promise<boolean> {
      room.clock.nowMs += ms
      memory.check()
      await roundLoader.loading
      return room.session.round !== null
    }
    roundLoader.request('instructor')
    return { ...room, memory, roundLoader, isLoadedAfter }
  }

  test('pauses and unloads a round 90 s after its last page has left, and reloads it paused', async () => {
    const { session, instructor, students, ada, isLoadedAfter, logged } = await setUp('round')
    expect(await isLoadedAfter(UNLOAD_UNWATCHED_AFTER_MS)).toBe(true)
    for (const page of [instructor, ...students]) page.leave()
    expect([await isLoadedAfter(UNLOAD_UNWATCHED_AFTER_MS - 1), await isLoadedAfter(1)]).toEqual([true, false])
    expect(await logged('phase')).toMatchObject([{ phase: 'running' }, { phase: 'paused' }])
    await ada.rejoin()
    await isLoadedAfter(0)
    expect(session.round?.pauseReason).toEqual({ code: 'paused-while-empty' })
  })

  test('unloads a finished round after 10 s, keeps its scores, and reloads it only for an instructor', async () => {
    const { session, roundLoader, isLoadedAfter } = await setUp('debrief')
    const view = session.scores.projectorView(0)
    expect([await isLoadedAfter(FINISHED_ROUND_LINGER_MS - 1), await isLoadedAfter(1)]).toEqual([true, false])
    for (const viewer of ['student', 'projector', 'instructor'] as const) {
      roundLoader.request(viewer)
      expect([await isLoadedAfter(0), session.scores.projectorView(0)]).toEqual([viewer === 'instructor', view])
    }
  })

  test('keeps a finished round until its facts have been sent to the instructor', async () => {
    const { session, isLoadedAfter } = await setUp('debrief')
    vi.spyOn(session.round!.instructorFeed, 'hasUnsentFacts', 'get').mockReturnValue(true)
    expect(await isLoadedAfter(FINISHED_ROUND_LINGER_MS)).toBe(true)
  })

  test('neither unloads nor offers for eviction a round whose results are being stored', async () => {
    const { store, roundLoader, run, isLoadedAfter } = await setUp('round')
    const write = holdNext(store, 'saveFacts')
    await run({ kind: 'pause' }, { kind: 'end' })
    await write.reached
    const state = [await isLoadedAfter(FINISHED_ROUND_LINGER_MS), roundLoader.heapBytes]
    write.release()
    expect(state).toEqual([true, 0])
  })

  test('reloads an evicted round once one and a half times its size is free', async () => {
    const { session, memory, roundLoader, command, isLoadedAfter } = await setUp('round')
    session.round!.clusters[0]!.footprint.bytes = 1_000
    roundLoader.evict()
    const freeBytes = vi.spyOn(memory, 'freeBytes', 'get').mockReturnValue(1_499)
    expect([await isLoadedAfter(0), await command({ kind: 'resume' }), lobbyFields(session).paused]).toEqual([
      false,
      'out-of-memory',
      true,
    ])
    freeBytes.mockReturnValue(1_500)
    await isLoadedAfter(0)
    expect(session.round?.pauseReason).toEqual({ code: 'paused-for-memory' })
  })

  test('ends an evicted round where its log ends, and only once if the command must be repeated', async () => {
    const { session, store, ada, roundLoader, command, logged } = await setUp('round')
    const atMs = session.round?.clusters[0]?.durableMs
    roundLoader.evict()
    holdNext(store, 'updateBody').release(OVERLOADED)
    expect([await command({ kind: 'end' }), await command({ kind: 'end' })]).toEqual(['write-failed', null])
    expect([await logged('end'), ada.received.recordings?.length]).toEqual([[{ kind: 'end', atMs }], 1])
  })

  test('retries a load a second after the store has failed', async () => {
    const { store, roundLoader, isLoadedAfter } = await setUp('round')
    roundLoader.evict()
    holdNext(store, 'read').release(OVERLOADED)
    expect([await isLoadedAfter(0), roundLoader.refusal, await isLoadedAfter(999), await isLoadedAfter(1)]).toEqual([
      false,
      { code: 'round-loading' },
      false,
      true,
    ])
  })

  test('reads the log only after its pending writes', async () => {
    const { store, clock, roundLoader, isLoadedAfter } = await setUp('round')
    const write = holdNext(store, 'append')
    const read = vi.spyOn(store, 'read')
    roundLoader.evict()
    const loaded = isLoadedAfter(0)
    await clock.settle()
    const readCount = read.mock.calls.length
    write.release()
    expect([readCount, await loaded]).toEqual([0, true])
  })

  test('abandons a load when the class stops', async () => {
    const { session, store, roundLoader, isLoadedAfter } = await setUp('round')
    roundLoader.evict()
    const read = holdNext(store, 'read')
    const loaded = isLoadedAfter(0)
    await read.reached
    await session.dispose()
    read.release()
    expect(await loaded).toBe(false)
  })

  test('gives bots the seats of students who were removed or did not return', async () => {
    const { session, clock, ada, ben, roundLoader, isLoadedAfter, logged } = await setUp('round')
    roundLoader.evict()
    await removeStudent(session, ada.id)
    ben.leave()
    await clock.tick(1_000)
    await isLoadedAfter(0)
    expect(await logged('seat')).toHaveLength(1)
    await clock.tick(1_000)
    expect(await logged('seat')).toMatchObject([{ playedBy: 'bot' }, { reason: 'absent' }])
  })

  test.each([
    [{ missionVersion: 0 }, 'round-closed-by-update'],
    [{ simVersion: 0 }, 'round-closed-by-update'],
    [{ settings: { stage: 'challenge', level: 'L2' } }, 'round-closed-by-update'],
    [{ settings: { level: 'L3' } }, 'round-closed-by-update'],
    [{ settings: null }, 'round-closed-by-bug'],
  ])('ends a round whose stored header has %j', async (fields, notice) => {
    const { session, store, instructor, roundLoader, isLoadedAfter } = await setUp('round')
    const rows = await store.listRecordings(CODE)
    for (const { header } of rows) Object.assign(header!, fields)
    vi.spyOn(store, 'listRecordings').mockResolvedValue(rows)
    roundLoader.evict()
    expect([await isLoadedAfter(0), roundLoader.loadState, session.record.phase, noticesOf(instructor)]).toEqual([
      false,
      'unreadable',
      'debrief',
      [notice],
    ])
  })

  test('does not reload an evicted round that nobody watches', async () => {
    const { instructor, students, roundLoader, isLoadedAfter } = await setUp('round')
    for (const page of [instructor, ...students]) page.leave()
    roundLoader.evict()
    expect(await isLoadedAfter(FINISHED_ROUND_LINGER_MS)).toBe(false)
  })

  test('does not end a round that is loading', async () => {
    const { memory, roundLoader } = await setUp('round')
    roundLoader.evict()
    memory.check()
    expect(await roundLoader.end()).toEqual({ code: 'round-loading' })
  })

  test('ends an evicted round once for two simultaneous commands', async () => {
    const { roundLoader, command, logged } = await setUp('round')
    roundLoader.evict()
    await Promise.all([command({ kind: 'end' }), command({ kind: 'end' })])
    expect(await logged('end')).toHaveLength(1)
  })

  test("loads a finished round after a restart for a student's result, and does not finish it again", async () => {
    const { clock, ada, restart } = await setUp('debrief')
    const restored = await restart()
    const change = vi.spyOn(restored.recordStore, 'change')
    await ada.rejoin(restored)
    await restored.roundLoader.loading
    await clock.settle()
    expect([ada.received.result?.length, restored.round?.pauseReason, change.mock.calls]).toEqual([2, null, []])
  })
})
