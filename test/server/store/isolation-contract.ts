import { expect, test } from 'vitest'
import { RECORDINGS_PER_DELETE, RECORDS_PER_DELETE } from '#server/store/limits.ts'
import type { Store } from '#server/store/types.ts'
import { aClass, anInput, aShare, aWatermark, expectRefusal } from './samples.ts'
import { aPiece } from './work-contract.ts'

const { item } = aPiece('ada')
const EXPIRED = { nowMs: 9_000, closedBeforeMs: 5_000, openBeforeMs: 5_000 }

/** Creates a class that has a row in every table. Its recording and its share link have the id of the class. */
export async function fillClass(store: Store, classId: string, usedAtMs = 1_000): Promise<void> {
  const students = [
    { id: 'ada', listKey: 'ada', tokenHash: 'link' },
    { id: 'ben', tokenHash: 'typed' },
  ]
  await Promise.all([
    store.createClass({ ...aClass(classId), body: { students } }, 'first'),
    store.append(classId, 1, 1, [anInput(1)]),
    store.createRecording({ recordingId: classId, classId, round: 1, cluster: 0, header: {} }, 1),
    store.saveFacts(classId, Uint8Array.of(1)),
    store.saveStories({ classId, round: 1 }, 'first', classId),
    store.createShare(aShare(classId, 5_000, classId)),
    store.putWork(classId, 1, aPiece('ada'), usedAtMs, { archive: [{ bytes: 10, head: classId, content: classId }] }),
  ])
}

const readEverything = (store: Store, id: string): Promise<unknown[]> =>
  Promise.all([
    store.readClass(id),
    store.findOwner(id),
    store.readRetention(id),
    store.read(id),
    store.lastSeq(id),
    store.listRecordings(id),
    store.listRecordings(id, [{ round: 1, cluster: 0 }]),
    store.readRecorded(id, 1, 9),
    store.readFacts(id),
    store.readStories({ classId: id, round: 1 }, 'first'),
    store.listShares(id),
    store.listWork(id, null),
    store.listWork(id, 'ada'),
    store.readWork(id, 'ada', item),
    store.listHistory(id, 'ada', item),
    store.readHistory(id, 'ada', item, 1),
    store.countHandedIn(id, item),
    store.countHandedIn(id),
  ])

/** The writes to class C that take an epoch. */
const FENCED: { [name: string]: (store: Store, epoch: number) => Promise<unknown> } = {
  append: (store, epoch) => store.append('C', epoch, 2, [anInput(2)]),
  updateBody: (store, epoch) => store.updateBody('C', epoch, {}, 2_000),
  createRecording: (store, epoch) =>
    store.createRecording({ recordingId: 'R', classId: 'C', round: 2, cluster: 0, header: {} }, epoch),
  putWork: (store, epoch) => store.putWork('C', epoch, aPiece('ada', { version: 2 }), 2_000),
  merge: (store, epoch) => store.putWork('C', epoch, aPiece('ben'), 2_000, { replaces: aPiece('ada') }),
  trimWork: (store, epoch) => store.trimWork('C', epoch, []),
  rewrite: (store, epoch) => store.rewrite('C', epoch, null, [{ seq: 1, body: {} }]),
  closeClass: (store, epoch) => store.closeClass('C', epoch, 5),
  trimClass: (store, epoch) => Promise.all([1, 2, 3].map(() => store.trimClass('C', epoch))),
  deleteClass: (store, epoch) => store.deleteClass('C', epoch),
  claim: (store, epoch) => store.claim('C', epoch, 'second'),
}

const UNFENCED: typeof FENCED = {
  release: store => store.release('C', 1),
  setRetention: store => store.setRetention('C', 7),
  extendRetention: store => store.extendRetention('C', 7),
  saveFacts: store => store.saveFacts('C', Uint8Array.of(2)),
  replaceKeys: store => store.replaceKeys('C', 'new', {}),
  revokePersonalLinks: store => store.revokePersonalLinks('C', 'unused'),
  removeSharesOfClass: store => store.removeSharesOfClass('C'),
  takeForDeletion: store => store.takeForDeletion('C', 5),
  unbin: store => store.binUnused(EXPIRED).then(() => store.unbin('C', 9_000)),
}

/** Declares the contract tests of what a call leaves alone, and of the exact limits of calls. */
export function isolationContract(getStore: () => Store): void {
  async function filled(): Promise<Store> {
    await fillClass(getStore(), 'C')
    return getStore()
  }

  test('no write to one class changes what is read of another', async () => {
    const store = getStore()
    await fillClass(store, 'D', 8_000)
    const before = await readEverything(store, 'D')
    for (const [name, write] of Object.entries({ ...FENCED, ...UNFENCED })) {
      await write(await filled(), 1)
      expect(await readEverything(store, 'D'), name).toEqual(before)
      if (name !== 'deleteClass') await store.deleteClass('C', (await store.acquire('C')).ownerEpoch)
    }
  })

  test('no write succeeds with an older or a newer epoch', async () => {
    const store = await filled()
    await store.acquire('C')
    const before = await readEverything(store, 'C')
    for (const write of Object.values(FENCED))
      for (const epoch of [1, 3]) await expectRefusal(write(store, epoch), 'stale-owner')
    expect(await readEverything(store, 'C')).toEqual(before)
  })

  test('no write succeeds with a replaced instructor key', async () => {
    const store = await filled()
    const before = await readEverything(store, 'C')
    const guarded = store.guardedByKey({ classId: 'C', instructorSecretHash: 'old' })
    for (const write of Object.values({ ...FENCED, ...UNFENCED })) await expectRefusal(write(guarded, 1), 'stale-key')
    expect(await readEverything(store, 'C')).toEqual(before)
  })

  test("another class's key, submissions and links do not stop a write", async () => {
    const store = await filled()
    const row = { ...aClass('D'), instructorSecretHash: 'other' }
    await store.createClass(row)
    await store.guardedByKey(row).updateBody('D', 1, {}, 1, [item])
    await store.putWork('D', 1, aPiece('ada'), 1, { quota: { itemsMax: 1, bytesMax: 300 } })
    await store.createRecording({ recordingId: 'R', classId: 'D', round: 1, cluster: 0, header: {} }, 1)
    expect(await store.createShare(aShare('S', 9), { classId: 'D', activeMax: 1, nowMs: 0 })).toBe(true)
  })

  test('an update of one work item leaves the other items and students alone', async () => {
    const store = await filled()
    for (const row of [aPiece('ben'), aPiece('ada', { item: 'a' }), aPiece('ada', { version: 2 })])
      await store.putWork('C', 1, row, 1)
    expect(await store.listWork('C', null)).toMatchObject([
      { item: 'a', version: 1 },
      { version: 2 },
      { student: 'ben', version: 1 },
    ])
    expect(await store.listWork('C', 'ada')).toMatchObject([{ item: 'a' }, { item }])
    expect([await store.listHistory('C', 'ada', 'a'), await store.listHistory('C', 'ben', item)]).toEqual([[], []])
  })

  test('a write of work cannot skip a version', async () => {
    await expectRefusal((await filled()).putWork('C', 1, aPiece('ada', { version: 3 }), 1), 'work-changed')
  })

  test('a rewrite with a body keeps the work', async () => {
    const store = await filled()
    await store.rewrite('C', 1, {}, [])
    const work = await store.listWork('C', null)
    expect(work).toMatchObject([{ bytes: 300, handedIn: 1 }])
    expect(await store.listHistory('C', 'ada', work[0]!.item)).toHaveLength(1)
  })

  test('a student may fill the quota to the last byte', async () => {
    const store = await filled()
    const put = (bytes: number) =>
      store.putWork('C', 1, aPiece('ada', { version: 2, bytes }), 1, { quota: { itemsMax: 1, bytesMax: 500 } })
    await expectRefusal(put(491), 'quota-exceeded')
    await put(490)
  })

  test('the limit on items stops only new items', async () => {
    const store = await filled()
    const quota = { itemsMax: 0, bytesMax: 9_000 }
    await store.putWork('C', 1, aPiece('ada', { version: 2 }), 1, { quota })
    await expectRefusal(store.putWork('C', 1, aPiece('ada', { item: 'new' }), 1, { quota }), 'too-many-items')
  })

  test('extendRetention never shortens the retention, and ignores an unknown class', async () => {
    const store = await filled()
    for (const untilMs of [5, 9, 7]) await store.extendRetention('C', untilMs)
    await store.extendRetention('NONE', 99)
    expect((await store.readRetention('C'))?.keepUntilMs).toBe(9)
  })

  test('a refused share link does not extend the retention', async () => {
    const store = await filled()
    await expectRefusal(
      store.createShare(aShare('C', 9_000, 'C'), { classId: 'C', activeMax: 9, nowMs: 0 }),
      'share-taken',
    )
    expect((await store.readRetention('C'))?.keepUntilMs).toBeNull()
  })

  test('orders share links with the same expiry by id', async () => {
    const store = await filled()
    await store.createShare(aShare('B', 5_000, 'C'))
    expect(await store.listShares('C')).toMatchObject([{ shareId: 'B' }, { shareId: 'C' }])
  })

  test('lists recordings by round and cluster, or in the order of the given places', async () => {
    const store = await filled()
    const rows = [
      { round: 2, cluster: 0 },
      { round: 1, cluster: 1 },
    ].map((place, n) => ({ ...place, recordingId: `R${n}`, classId: 'C', header: {}, startedAtMs: 7 }))
    for (const row of rows) await store.createRecording(row, 1)
    expect(await store.listRecordings('C', rows)).toEqual(rows)
    expect((await store.listRecordings('C')).slice(1)).toEqual(rows.toReversed())
  })

  test("an author's records without a sequence number are no duplicates", async () => {
    const record = { ...anInput(1), clientSeq: null }
    expect(await (await filled()).append('C', 1, 2, [record, record])).toEqual({ lastSeq: 3 })
  })

  test('trimClass deletes one batch at a time: work, then recordings, then records', async () => {
    const store = await filled()
    for (let cluster = 1; cluster <= RECORDINGS_PER_DELETE; cluster++)
      await store.createRecording({ recordingId: `R${cluster}`, classId: 'C', round: 1, cluster, header: {} }, 1)
    await store.append(
      'C',
      1,
      2,
      Array.from({ length: RECORDS_PER_DELETE }, (_, n) => aWatermark(n)),
    )
    const remaining: number[][] = []
    while (await store.trimClass('C', 1))
      remaining.push(
        (await Promise.all([store.listWork('C', null), store.listRecordings('C'), store.read('C', { limit: 2 })])).map(
          ({ length }) => length,
        ),
      )
    expect(remaining).toEqual([
      [0, RECORDINGS_PER_DELETE + 1, 2],
      [0, 1, 2],
      [0, 0, 2],
      [0, 0, 1],
      [0, 0, 0],
    ])
  })

  test('the bin keeps the time at which a class was closed', async () => {
    const store = await filled()
    await store.closeClass('C', 1, 5)
    await store.binUnused(EXPIRED)
    expect((await store.readBinned('C'))?.closedAtMs).toBe(5)
  })

  test('repairDates restores neither a class that was binned just now nor one whose deletion has begun', async () => {
    const store = await filled()
    await store.binUnused(EXPIRED)
    expect(await store.repairDates(9_000)).toEqual([])
    await store.takeBinned({ nowMs: 9_000, binnedBeforeMs: 9_000 })
    expect(await store.repairDates(8_000)).toEqual([])
  })

  test('takeBinned erases the body and the key at once', async () => {
    const store = await filled()
    await store.updateBody('C', 1, { names: ['Ada'] }, 0)
    await store.takeBinned({ nowMs: 7, binnedBeforeMs: 0 })
    expect(await store.readClass('C')).toMatchObject({ body: null, instructorSecretHash: '', closedAtMs: 7 })
  })
}
