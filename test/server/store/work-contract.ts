import { expect } from 'vitest'
import type { Store } from '#server/store/types.ts'
import type { WorkRow } from '#server/store/coursework/types.ts'
import { aClass, expectRefusal } from './samples.ts'

export const aPiece = (student: string, overrides: Partial<WorkRow> = {}): WorkRow => ({
  student,
  item: 'sheet.explain.r1',
  version: 1,
  bytes: 300,
  handedIn: 1,
  head: '{}',
  draft: null,
  content: '"réplica 複製"',
  ...overrides,
})

/** Declares the contract tests for students' work. `getStore` returns the current test's store. */
export function workContract(
  contractTest: (title: string, check: () => Promise<void>) => void,
  getStore: () => Store,
): void {
  const withClasses = async (...ids: string[]): Promise<Store> => {
    for (const id of ids) await getStore().createClass(aClass(id))
    return getStore()
  }
  const writers = async (classId: string): Promise<string[]> =>
    (await getStore().listWork(classId, null)).map(({ student }) => student)

  contractTest('refuses a body that withdraws a submitted item, but not one that withdraws a draft', async () => {
    const store = await withClasses('C')
    await store.putWork('C', 1, aPiece('ada', { item: 'draft', handedIn: 0 }), 5_000)
    await store.putWork('C', 1, aPiece('ada', { item: 'submitted' }), 5_000)
    await store.updateBody('C', 1, 'first', 5_000, ['draft'])
    await expect(store.updateBody('C', 1, 'second', 5_000, ['draft', 'submitted'])).rejects.toMatchObject({
      code: 'has-submissions',
    })
    expect((await store.readClass('C'))?.body).toBe('first')
  })

  contractTest('stores a piece of work unchanged in its own class only, and omits its texts from lists', async () => {
    const store = await withClasses('C', 'D')
    const draft = aPiece('ada', { item: 'sheet.a.r1', handedIn: 0, draft: '1', content: null })
    for (const row of [aPiece('ben'), aPiece('ada'), draft]) await store.putWork('C', 1, row, 5_000)
    expect(await store.readWork('C', 'ada', draft.item)).toEqual(draft)
    expect(await store.readWork('C', 'ben', 'sheet.explain.r1')).toEqual(aPiece('ben'))
    expect(await store.readWork('D', 'ada', draft.item)).toBeNull()
    expect(await store.listWork('C', 'ben')).toEqual([{ ...aPiece('ben'), draft: undefined, content: undefined }])
    expect(await writers('C')).toEqual(['ada', 'ada', 'ben'])
    expect([await store.countHandedIn('C', 'sheet.explain.r1'), await store.countHandedIn('C', draft.item)]).toEqual([
      2, 0,
    ])
    expect([await store.countHandedIn('C'), await store.countHandedIn('D')]).toEqual([2, 0])
    expect((await store.readRetention('C'))?.usedAtMs).toBe(5_000)
  })

  contractTest('rejects the second of two writes to the same version of a piece of work', async () => {
    const store = await withClasses('C')
    await expectRefusal(store.putWork('C', 1, aPiece('ada', { version: 2 }), 1), 'work-changed')
    for (const version of [1, 2]) {
      await store.putWork('C', 1, aPiece('ada', { version, draft: 'first' }), 1)
      await expectRefusal(store.putWork('C', 1, aPiece('ada', { version, draft: 'second' }), 2), 'work-changed')
    }
    expect(await store.readWork('C', 'ada', 'sheet.explain.r1')).toMatchObject({ version: 2, draft: 'first' })
    expect((await store.readRetention('C'))?.usedAtMs).toBe(1)
  })

  contractTest(
    'an open class accepts work only from its owner; a closed class also accepts it without an owner',
    async () => {
      const store = await withClasses('C')
      await store.acquire('C')
      await expectRefusal(store.putWork('C', 1, aPiece('ada'), 1), 'stale-owner')
      await expectRefusal(store.putWork('C', aClass('C'), aPiece('ada'), 1), 'stale-owner')
      await expectRefusal(store.putWork('NOBODY', 1, aPiece('ada'), 1), 'unknown-class')
      await store.closeClass('C', 2, 5)
      await store.putWork('C', aClass('C'), aPiece('ada'), 6)
      await expectRefusal(store.putWork('C', 1, aPiece('ben'), 7), 'stale-owner')
      await expectRefusal(store.trimWork('C', 1, []), 'stale-owner')
      expect(await writers('C')).toEqual(['ada'])
    },
  )

  contractTest('a closed class rejects work that was authorised before its keys changed', async () => {
    const store = await withClasses('C')
    await store.closeClass('C', 1, 5)
    const oldKey = { ...aClass('C'), instructorSecretHash: 'replaced' }
    await expectRefusal(store.putWork('C', oldKey, aPiece('ada'), 6), 'stale-owner')
    await store.updateBody('C', 1, { students: [] })
    await expectRefusal(store.putWork('C', aClass('C'), aPiece('ada'), 6), 'stale-owner')
    expect(await writers('C')).toEqual([])
  })

  contractTest("parallel writes cannot exceed a student's quota, which includes the history", async () => {
    const store = await withClasses('C')
    const quota = { itemsMax: 3, bytesMax: 1_000 }
    const putAll = async (student: string, bytes: number): Promise<number> => {
      const items = ['a', 'b', 'c', 'd', 'e']
      await Promise.allSettled(items.map(item => store.putWork('C', 1, aPiece(student, { item, bytes }), 1, { quota })))
      return (await store.listWork('C', student)).length
    }
    expect([await putAll('ada', 1), await putAll('ben', 400)]).toEqual([3, 2])
    const archive = [{ bytes: 701, head: '{}', content: '1' }]
    await expectRefusal(store.putWork('C', 1, aPiece('cy'), 1, { quota, archive }), 'quota-exceeded')
    expect(await store.listHistory('C', 'cy', aPiece('cy').item)).toEqual([])
  })

  contractTest('parallel writes cannot exceed a limit on their class', async () => {
    const store = await withClasses('C')
    const classBytesMax = (await store.measureWork('C')).classBytes + 2_500
    const put = (student: string) => store.putWork('C', 1, aPiece(student, { bytes: 1_000 }), 1, { classBytesMax })
    await Promise.allSettled(['ada', 'ben', 'cy', 'di'].map(put))
    await expectRefusal(put('eve'), 'class-limit')
    expect(await store.listWork('C', null)).toHaveLength(2)
  })

  contractTest("measures a student's work and history as the size of their class counts them", async () => {
    const store = await withClasses('C')
    const before = await store.measureWork('C')
    await store.putWork('C', 1, aPiece('ada'), 1, { archive: [{ bytes: 700, head: '{}', content: '1' }] })
    const { classBytes, studentBytes } = await store.measureWork('C')
    expect([...studentBytes]).toEqual([['ada', classBytes - before.classBytes]])
  })

  contractTest('moves the history of a replaced row, and deletes it with the student', async () => {
    const store = await withClasses('C')
    const { item } = aPiece('ada')
    const archiveOf = (content: string) => [{ bytes: 10, head: content, content }]
    for (const student of ['ada', 'ben'])
      await store.putWork('C', 1, aPiece(student), 1, { archive: archiveOf(student) })
    const merge = (version: number): Promise<void> =>
      store.putWork('C', 1, aPiece('ada', { version: 2 }), 1, {
        archive: archiveOf('new'),
        replaces: { student: 'ben', version },
      })
    await expectRefusal(merge(2), 'work-changed')
    await merge(1)
    expect((await store.listHistory('C', 'ada', item)).map(({ head }) => head)).toEqual(['ada', 'ben', 'new'])
    expect([await writers('C'), await store.readHistory('C', 'ada', item, 2)]).toEqual([['ada'], ...archiveOf('ben')])
    await store.trimWork('C', 1, [])
    expect(await store.listWork('C', null)).toEqual([])
  })

  contractTest('numbers merged histories of different lengths consecutively', async () => {
    const store = await withClasses('C')
    const archiveOf = (...texts: string[]) => texts.map(content => ({ bytes: 10, head: content, content }))
    await store.putWork('C', 1, aPiece('ada'), 1, { archive: archiveOf('a', 'b') })
    await store.putWork('C', 1, aPiece('ben'), 1, { archive: archiveOf('c') })
    await store.putWork('C', 1, aPiece('ada', { version: 2 }), 1, { replaces: { student: 'ben', version: 1 } })
    expect(await store.listHistory('C', 'ada', aPiece('ada').item)).toEqual(
      ['a', 'b', 'c'].map((head, index) => ({ ordinal: index + 1, head })),
    )
  })

  contractTest('permanently deletes work along with its student, the names or the class', async () => {
    const store = await withClasses('C', 'D')
    for (const id of ['C', 'D'])
      for (const student of ['ada', 'ben', 'cy']) await store.putWork(id, 1, aPiece(student), 1)
    const trim = (): Promise<boolean> => store.trimWork('C', 1, ['ben'])
    expect([await trim(), await trim(), await writers('C')]).toEqual([true, false, ['ben']])
    await store.rewrite('C', 1, null, [])
    await expectRefusal(store.putWork('C', 1, aPiece('ada'), 2), 'unknown-class')
    expect([await writers('C'), await writers('D')]).toEqual([[], ['ada', 'ben', 'cy']])
    await store.deleteClass('D', 1)
    await store.createClass(aClass('D'))
    expect(await writers('D')).toEqual([])
  })

  contractTest('can list submissions without drafts', async () => {
    const store = await withClasses('C')
    for (const [handedIn, student] of ['ada', 'ben'].entries())
      await store.putWork('C', 1, { ...aPiece(student), handedIn }, 1)
    expect(await store.listWork('C', null, true)).toMatchObject([{ student: 'ben' }])
  })

  contractTest('parses a large roster again only after it has changed', async () => {
    const store = await withClasses('C')
    const readBody = async () => (await store.readClass('C'))?.body
    await store.updateBody('C', 1, { students: 'a'.repeat(100_000) })
    expect(await readBody()).toBe(await readBody())
    await store.updateBody('C', 1, { students: 'b'.repeat(100_000) })
    expect(await readBody()).toEqual({ students: 'b'.repeat(100_000) })
  })

  contractTest('deletes the work of one large student per call', async () => {
    const store = await withClasses('C')
    for (const student of ['ada', 'ben']) await store.putWork('C', 1, { ...aPiece(student), bytes: 2_000_000 }, 1)
    await store.trimWork('C', 1, [])
    expect(await writers('C')).toHaveLength(1)
  })

  contractTest('a submission extends retention, a draft does not, and a binned class rejects work', async () => {
    const store = await withClasses('DRAFT', 'HANDED')
    for (const id of ['DRAFT', 'HANDED']) {
      await store.closeClass(id, 1, 1)
      await store.putWork(id, aClass(id), aPiece('ada', { handedIn: id === 'DRAFT' ? 0 : 1 }), 1_000)
    }
    const bin = (closedBeforeMs: number): Promise<string | null> =>
      store.binUnused({ nowMs: 9_000, closedBeforeMs, openBeforeMs: 0, withWorkLongerMs: 4_000 })
    expect([await bin(5_000), await bin(5_000), await bin(5_001)]).toEqual(['DRAFT', null, 'HANDED'])
    await expectRefusal(store.putWork('HANDED', aClass('HANDED'), aPiece('ben'), 9_000), 'unknown-class')
  })
}
