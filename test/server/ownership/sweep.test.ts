import { matchMaker } from '@colyseus/core'
import { beforeAll, describe, expect, test, vi } from 'vitest'
import type { ClassSession } from '#server/class/class-session.ts'
import type { ClassRegistry } from '#server/ownership/class-registry.ts'
import type { ServerCluster } from '#server/ownership/server-cluster.ts'
import { startSweeping } from '#server/ownership/sweep.ts'
import { createClassRecord } from '#shared/classroom/class-phases.ts'
import type { ClassRecord } from '#shared/classroom/class-record.ts'
import { firstMission } from '#shared/missions/index.ts'
import { closeLater } from '../../helpers/cleanup.ts'
import { partial } from '../../helpers/partial.ts'
import type { DeepPartial } from '../../helpers/partial.ts'
import { holdNext } from '../store/hold.ts'
import { OVERLOADED } from '../class/small-class.ts'
import { memoryStore } from '../store/memory.ts'
import { aClass, aShare } from '../store/samples.ts'
import { aPiece } from '../store/work-contract.ts'

const HOUR_MS = 3_600_000

// Gives this process the id under which it claims classes.
beforeAll(() => matchMaker.setup())

/** Creates a class that was created at hour 1 and last used at `usedHour`, and belongs to another server. */
async function setUp(fields: DeepPartial<ClassRecord> = {}, usedHour = 1) {
  const store = memoryStore()
  const record = partial<ClassRecord>({ ...createClassRecord(firstMission, 'Class'), ...fields })
  await store.createClass(aClass('C', HOUR_MS), 'other')
  await store.updateBody('C', 1, record, usedHour * HOUR_MS)
  /** Sweeps once at the confirmed `hour`, with a clock that is a day ahead, and returns whether the class is open. */
  async function isOpenAt(
    hour: number,
    classes: DeepPartial<ClassRegistry> = {},
    findRoute?: ServerCluster['findRoute'],
  ) {
    const wallClock = { async check() {}, doubt: null, sureMs: hour * HOUR_MS, nowMs: () => (hour + 24) * HOUR_MS }
    const registry = partial<ClassRegistry>({
      retentionDays: 30,
      loaded: [],
      isInMemory: () => false,
      isBroken: () => false,
      ...classes,
      wallClock: { ...wallClock, ...classes.wallClock },
    })
    const cluster = findRoute === undefined ? null : partial<ServerCluster>({ findRoute })
    await new Promise<void>(resolve => closeLater(startSweeping(registry, store, cluster, resolve)))
    return (await store.readClass('C'))?.open
  }
  return { store, record, isOpenAt }
}

describe('the sweep', () => {
  test.each<[string, DeepPartial<ClassRecord>, number, number]>([
    ['36 hours after its creation', {}, 1, 37],
    ['two hours after its last use', {}, 50, 52],
    ['with homework after its retention', { exercises: [{}] }, 1, 721],
    ['with a class list after its retention', { students: [{}, { listKey: 'ada' }] }, 1, 721],
    ['with real names after its retention', { realNames: true }, 1, 721],
    ['with a lesson after its retention', { lessons: [{}] }, 1, 721],
  ])('closes a class %s, by the confirmed date', async (_title, fields, usedHour, closingHour) => {
    const { store, isOpenAt } = await setUp(fields, usedHour)
    await store.setRetention('C', Number.MAX_SAFE_INTEGER)
    expect([await isOpenAt(closingHour - 0.5), await isOpenAt(closingHour)]).toEqual([true, false])
  })

  test.each<[string, DeepPartial<ClassRecord>, boolean]>([
    ['with typed names alone', { students: [{}] }, false],
    ['with a class list', { students: [{ listKey: 'ada' }] }, true],
    ['with a round', { round: 1 }, true],
    ['with homework', { exercises: [{}] }, true],
    ['with a lesson in progress', { session: {} }, true],
    ['with a past lesson', { lessons: [{}] }, true],
    ['with a slide', { shown: {} }, true],
    ['with a fault plan', { plan: {} }, true],
    ['with a vote', { questions: 1 }, true],
  ])('by default spares an unused class %s only if that is something to lose', async (_title, fields, isSpared) => {
    const { isOpenAt } = await setUp(fields)
    expect((await isOpenAt(10_000, { retentionDays: null })) !== undefined).toBe(isSpared)
  })

  test('leaves a class open once a lesson is saved with it', async () => {
    const { store, isOpenAt } = await setUp()
    await store.saveLessons('C', [{ title: 'Tuesday', body: '{}' }], 1)
    expect(await isOpenAt(100)).toBe(true)
  })

  test('closes no class and deletes no link while the date is distrusted', async () => {
    const { store, isOpenAt } = await setUp()
    await store.createRecording({ recordingId: 'R', classId: 'C', round: 1, cluster: 0, header: {} }, 1)
    await store.createShare(aShare('link', 1))
    expect(await isOpenAt(1_000, { wallClock: { doubt: {} } })).toBe(true)
    expect(await store.listShares('R')).toHaveLength(1)
  })

  test.each<[string, boolean, ServerCluster['findRoute']]>([
    ['alive', true, async () => '/servers/other'],
    ['unknown', true, () => Promise.reject(OVERLOADED)],
    ['dead', false, async () => null],
  ])('leaves the class of another server that is %s open: %s', async (_health, isOpen, findRoute) =>
    expect(await (await setUp()).isOpenAt(100, {}, findRoute)).toBe(isOpen),
  )

  test('does not close a class that could not be restored', async () =>
    expect(await (await setUp()).isOpenAt(100, { isBroken: () => true })).toBe(true))

  test('does not close a class that is woken here meanwhile', async () => {
    const isInMemory = vi.fn(() => true).mockReturnValueOnce(false)
    expect(await (await setUp()).isOpenAt(100, { isInMemory })).toBe(true)
  })

  test('does not close a class that another server claims meanwhile, and goes on with the next', async () => {
    const { store, record, isOpenAt } = await setUp()
    await store.createClass({ ...aClass('D', 2 * HOUR_MS), body: record })
    const read = holdNext(store, 'readClass')
    const isOpen = isOpenAt(100)
    await read.reached
    await store.claim('C', 1, 'third')
    read.release()
    expect([await isOpen, (await store.readClass('D'))?.open]).toEqual([true, false])
  })

  test('leaves a class with a submission open for longer than one with a draft', async () => {
    const states = []
    for (const handedIn of [0, 1]) {
      const { store, isOpenAt } = await setUp()
      await store.putWork('C', 1, aPiece('ada', { handedIn }), HOUR_MS)
      states.push(await isOpenAt(100))
    }
    expect(states).toEqual([false, true])
  })

  test.each([true, false])('closes a class in memory and its room only if it is empty (%s)', async isEmpty => {
    const { record, isOpenAt } = await setUp()
    const disconnectAll = vi.fn()
    const recordStore = { async touch() {} }
    const session = partial<ClassSession>({ id: 'C', ownerEpoch: 1, record, recordStore, isEmpty, disconnectAll })
    const isOpen = await isOpenAt(100, { loaded: [{ session, createdAtMs: HOUR_MS }], isInMemory: () => true })
    expect([isOpen, disconnectAll.mock.calls.length]).toEqual([!isEmpty, Number(isEmpty)])
  })
})
