import { matchMaker } from '@colyseus/core'
import { beforeAll, describe, expect, test, vi } from 'vitest'
import { ClassRegistry } from '#server/ownership/class-registry.ts'
import type { RegistryOptions } from '#server/ownership/class-registry.ts'
import { eraseClass, erasePersonalData } from '#server/ownership/erase.ts'
import type { ClassRoomOptions } from '#server/ownership/restore.ts'
import type { ServerCluster } from '#server/ownership/server-cluster.ts'
import { storeErrors } from '#server/store/errors.ts'
import { createClassRecord } from '#shared/classroom/class-phases.ts'
import { firstMission } from '#shared/missions/index.ts'
import { decodeReason } from '#shared/wire/errors.ts'
import { CLOSE_CODES } from '#shared/wire/messages.ts'
import { partial } from '../../helpers/partial.ts'
import { OVERLOADED } from '../class/small-class.ts'
import { TestClock } from '../harness/clock.ts'
import { FakeConnection } from '../harness/session.ts'
import { holdNext } from '../store/hold.ts'
import { memoryStore } from '../store/memory.ts'
import { aClass } from '../store/samples.ts'

const RECORD = createClassRecord(firstMission, 'Class')
const STORED: ClassRoomOptions = { kind: 'stored', code: 'C', network: 'school', expectedEpoch: 1 }
const NEW: ClassRoomOptions = { kind: 'new', code: 'N', network: 'school', instructorSecretHash: '', record: RECORD }

// Gives this process the id under which it claims classes.
beforeAll(() => matchMaker.setup())

/** Returns a registry without rooms, on a store in which the server `other` owns the class C. */
async function setUp(options: Partial<RegistryOptions> = {}) {
  const store = memoryStore()
  await store.createClass({ ...aClass('C'), body: RECORD }, 'other')
  const classes = new ClassRegistry(store, { clock: new TestClock(), gracePeriodMs: 1, ...options })
  /** Resolves to null, or to the code of the refusal. */
  const load = (room: ClassRoomOptions = STORED) =>
    classes.load(room).then(
      () => null,
      (error: Error) => decodeReason(error.message)?.code,
    )
  return { store, classes, load }
}

const clusterWith = (route: string | null) => partial<ServerCluster>({ findRoute: async () => route })

describe('a stored class', () => {
  test.each([
    ['another server has claimed it since', { expectedEpoch: 0 }, true],
    ['this server is locked out of the store', {}, false],
  ])('is not claimed if %s', async (_title, fields, mayClaim) => {
    const { store, load } = await setUp({ mayClaim: () => mayClaim })
    expect(await load({ ...STORED, ...fields })).toBe('class-restoring')
    expect(await store.findOwner('C')).toMatchObject({ ownerEpoch: 1 })
  })

  test('is not claimed once the shutdown has begun', async () => {
    const { classes, load } = await setUp()
    classes.dispose()
    expect(await load()).toBe('class-restoring')
  })

  test('is not claimed again while it is loading or loaded', async () => {
    const { store, load } = await setUp()
    const read = holdNext(store, 'readClass')
    const first = load()
    await read.reached
    const again = () => load({ ...STORED, expectedEpoch: 2 })
    const during = await again()
    read.release()
    expect([await first, during, await again()]).toEqual([null, 'class-restoring', 'class-restoring'])
  })

  test('is released after a store error, and can then be loaded', async () => {
    const { store, load } = await setUp({ cluster: clusterWith(null) })
    holdNext(store, 'readClass').release(OVERLOADED)
    expect([await load(), (await store.findOwner('C'))?.processId]).toEqual(['class-restoring', null])
    expect(await load({ ...STORED, expectedEpoch: 2 })).toBeNull()
  })

  test('is neither tried again nor offered after a bug in its restore', async () => {
    const { store, classes, load } = await setUp()
    holdNext(store, 'readClass').release(new Error('bug'))
    expect([await load(), await load({ ...STORED, expectedEpoch: 2 })]).toEqual(['class-not-found', 'class-not-found'])
    expect(await classes.summarize('C')).toBeNull()
  })

  test('is closed instead of served if its closing was interrupted', async () => {
    const { store, classes, load } = await setUp()
    await store.updateBody('C', 1, { ...RECORD, phase: 'closed' })
    expect(await load()).toBe('class-not-found')
    expect(await classes.summarize('C')).toEqual({ code: 'C', title: '', connectedCount: 0, phase: 'closed' })
  })

  test('is released only after its last write', async () => {
    const { store, classes } = await setUp({ cluster: clusterWith(null) })
    const session = await classes.load(STORED)
    const write = holdNext(store, 'updateBody')
    void session.recordStore.touch()
    const unloaded = classes.unload(session)
    await write.reached
    expect([classes.find('C'), (await store.findOwner('C'))?.processId]).toEqual([null, matchMaker.processId])
    write.release()
    await unloaded
    expect((await store.findOwner('C'))?.processId).toBeNull()
  })

  test('is not forgotten when its earlier room closes late', async () => {
    const { classes } = await setUp()
    const earlier = await classes.load(STORED)
    classes.forget(earlier)
    const later = await classes.load({ ...STORED, expectedEpoch: 2 })
    await classes.unload(earlier)
    expect(classes.find('C')).toBe(later)
  })
})

describe('a new class', () => {
  test.each([
    [storeErrors.classTaken('N'), 'no-free-class-code'],
    [storeErrors.storageRefused('read-only'), 'storage-refused'],
    [OVERLOADED, 'storage-unavailable'],
  ])('that fails with "%s" is refused as %s', async (error, code) => {
    const { store, load } = await setUp()
    holdNext(store, 'createClass').release(error)
    expect(await load(NEW)).toBe(code)
  })

  test('is refused while 200 others are loading', async () => {
    const { store, load } = await setUp()
    vi.spyOn(store, 'createClass').mockReturnValue(new Promise(() => {}))
    for (let n = 0; n < 199; n++) void load({ ...NEW, code: `N${n}` })
    expect(await Promise.all([load(), load(NEW)])).toEqual([null, 'server-full'])
  })
})

describe("a request for another server's class", () => {
  test('is redirected to that server if it is alive', async () => {
    const { classes } = await setUp({ cluster: clusterWith('/servers/other') })
    await expect(classes.wake('C', 'school')).rejects.toMatchObject({ publicAddress: '/servers/other' })
  })

  test("fails without a claim if that server's health is unknown", async () => {
    const cluster = partial<ServerCluster>({ findRoute: () => Promise.reject(OVERLOADED) })
    const { store, classes } = await setUp({ cluster })
    const findOwner = vi.spyOn(store, 'findOwner')
    const results = await Promise.allSettled([classes.wake('C', 'school'), classes.wake('C', 'home')])
    const failure = { status: 'rejected', reason: OVERLOADED }
    expect([results, findOwner.mock.calls.length]).toEqual([[failure, failure], 1])
  })
})

describe.each([eraseClass, erasePersonalData].map(erase => [erase.name, erase] as const))('%s', (_name, erase) => {
  test('stops the class and disconnects its pages, even if the store then fails', async () => {
    const { store, classes } = await setUp()
    const session = await classes.load(STORED)
    const ada = await FakeConnection.student(session, 'Ada')
    holdNext(store, 'acquire').release(OVERLOADED)
    await expect(erase({ classes, store }, 'C')).rejects.toBe(OVERLOADED)
    expect([session.isServed, ada.closed]).toEqual([false, CLOSE_CODES.ended])
  })
})

describe('erasePersonalData', () => {
  test('leaves a class as it is if it cannot be closed', async () => {
    const { store, classes } = await setUp()
    const session = await classes.load(STORED)
    holdNext(store, 'updateBody').release(OVERLOADED)
    expect([await erasePersonalData({ classes, store }, 'C'), session.isServed]).toEqual([
      { code: 'write-failed' },
      true,
    ])
  })

  test('closes a dormant class, so that no name is added again', async () => {
    const { store, classes } = await setUp()
    await erasePersonalData({ classes, store }, 'C')
    expect(await store.readClass('C')).toMatchObject({ open: false, body: null })
  })
})
