import { expect } from 'vitest'
import type { Store } from '#server/store/types.ts'
import { aClass, anInput, aShare, expectRefusal } from './samples.ts'
import { aPiece } from './work-contract.ts'

/** 50,000 bytes in UTF-8. */
const LARGE = 'é'.repeat(25_000)
const QUOTA = { quota: { itemsMax: 100, bytesMax: 1e9 } }
const RECORDING = { recordingId: 'R', classId: 'C', round: 1, cluster: 0, header: {} }

type Write = (store: Store) => Promise<unknown>

const putLargeWork = (store: Store, student = 'ana', options = {}): Promise<void> =>
  store.putWork('C', 1, aPiece(student, { bytes: 50_000, content: LARGE }), 1, options)
const saveLargeLesson: Write = store => store.saveLessons('C', [{ title: 'a', body: LARGE }], 9)

/** Writes that add `LARGE` to the class C, and that the limit refuses. */
const LIMITED: Record<string, Write> = {
  'a limited change of the body': store => store.updateBody('C', 1, LARGE, 1, [], true),
  'work with a quota': store => putLargeWork(store, 'ana', QUOTA),
  'a lesson': saveLargeLesson,
}

/** Writes that add `LARGE` to the class C even at the limit. */
const UNLIMITED: Record<string, Write> = {
  'another change of the body': store => store.updateBody('C', 1, LARGE),
  'work without a quota': putLargeWork,
  'an earlier submission': store =>
    store.putWork('C', 1, aPiece('ana'), 1, { archive: [{ bytes: 50_000, head: '{}', content: LARGE }] }),
  'an input': store => store.append('C', 1, 1, [{ ...anInput(1), body: LARGE }]),
  facts: store => store.saveFacts('R', new Uint8Array(50_000)),
  'a result': store => store.saveResult({ recordingId: 'R', body: LARGE }, true),
  stories: store => store.saveStories({ classId: 'C', round: 1 }, 'first', LARGE),
}

/** Creates the class C with one write of every kind. */
export async function storeEveryKind(store: Store): Promise<void> {
  await store.createClass(aClass('C'))
  await store.createRecording(RECORDING, 1)
  for (const [kind, write] of Object.entries({ ...LIMITED, ...UNLIMITED }))
    if (!kind.startsWith('work')) await write(store)
}

/** Declares the contract tests for the limit on total storage. `getStore` returns the current test's store. */
export function usageContract(
  contractTest: (title: string, check: () => Promise<void>) => void,
  getStore: () => Store,
): void {
  const readBytes = async (): Promise<number> => (await getStore().readUsage()).bytes

  /** Creates the class C with the recording R, and returns their size. */
  async function createClass(): Promise<number> {
    await getStore().createClass(aClass('C'))
    await getStore().createRecording(RECORDING, 1)
    return readBytes()
  }

  /** Returns how much a write adds to the total, to the nearest 10,000 bytes. */
  async function growthBy(write: Write): Promise<number> {
    const before = await readBytes()
    await write(getStore())
    return Math.round(((await readBytes()) - before) / 10_000) * 10_000 + 0
  }

  for (const [kind, write] of Object.entries(LIMITED))
    contractTest(`refuses ${kind} beyond the storage limit, and counts it within`, async () => {
      const bytes = await createClass()
      await getStore().setStorageLimit(bytes + 49_000)
      await expectRefusal(write(getStore()), 'storage-limit')
      expect(await readBytes()).toBe(bytes)
      await getStore().setStorageLimit(bytes + 51_000)
      expect(await growthBy(write)).toBe(50_000)
    })

  for (const [kind, write] of Object.entries(UNLIMITED))
    contractTest(`stores and counts ${kind} even beyond the storage limit`, async () => {
      await createClass()
      await getStore().setStorageLimit(1)
      expect(await growthBy(write)).toBe(50_000)
    })

  contractTest('has counted the share links of a recording before they are made', async () => {
    await getStore().createClass(aClass('C'))
    const before = await readBytes()
    await getStore().createRecording(RECORDING, 1)
    await getStore().setStorageLimit(1)
    expect((await readBytes()) - before).toBeGreaterThan(20 * 150)
    expect(await getStore().createShare(aShare('S', 9))).toBe(true)
  })

  contractTest('admits exactly as many concurrent writes as fit within the storage limit', async () => {
    await getStore().setStorageLimit((await createClass()) + 160_000)
    const students = Array.from({ length: 20 }, (_, index) => `student${index}`)
    await Promise.allSettled(students.map(student => putLargeWork(getStore(), student, QUOTA)))
    expect(await getStore().listWork('C', null)).toHaveLength(3)
  })

  contractTest('refuses a class at the storage limit until another is deleted', async () => {
    const store = getStore()
    await storeEveryKind(store)
    await store.setStorageLimit(await readBytes())
    await expectRefusal(store.createClass(aClass('D')), 'storage-limit')
    await store.deleteClass('C', 1)
    expect([await readBytes(), await store.readClass('D')]).toEqual([0, null])
    await store.createClass(aClass('D'))
  })

  for (const [what, add, remove] of [
    ['removing a lesson', saveLargeLesson, store => store.removeLesson('C', 'a')],
    ["deleting a student's work", putLargeWork, store => store.trimWork('C', 1, [])],
    ['erasing the names', putLargeWork, store => store.rewrite('C', 1, null, [])],
  ] satisfies [string, Write, Write][])
    contractTest(`frees storage by ${what}`, async () => {
      await createClass()
      await add(getStore())
      expect(await growthBy(remove)).toBe(-50_000)
    })

  contractTest('counts no storage for work that only moves to another student', async () => {
    await createClass()
    await putLargeWork(getStore(), 'ana')
    expect(await growthBy(store => putLargeWork(store, 'ben', { replaces: { student: 'ana', version: 1 } }))).toBe(0)
  })
}
