import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest'
import { RecordStore } from '#server/class/record-store.ts'
import { storeErrors } from '#server/store/errors.ts'
import { createClassRecord } from '#shared/classroom/class-phases.ts'
import { acceptChange, rejectChange } from '#shared/classroom/class-record.ts'
import type { ClassRecord } from '#shared/classroom/class-record.ts'
import { firstMission } from '#shared/missions/index.ts'
import { memoryStore } from '../store/memory.ts'

const append = (letter: string) => (record: ClassRecord) => acceptChange({ ...record, title: record.title + letter })

function createRecordStore() {
  const written: string[] = []
  const updateBody = vi.fn(async (_id: string, _epoch: number, body: unknown) => {
    written.push((body as ClassRecord).title)
  })
  const records = new RecordStore(
    { store: { ...memoryStore(), updateBody }, id: 'C', ownerEpoch: 1 },
    createClassRecord(firstMission, ''),
    () => {},
  )
  return { records, written, updateBody }
}

describe('a batch of changes to the class record', () => {
  beforeEach(() => void vi.useFakeTimers({ toFake: ['performance'] }))
  afterEach(() => void vi.useRealTimers())

  test('takes one write, and answers each change by itself', async () => {
    const { records, written } = createRecordStore()
    const updates = [append('a'), () => rejectChange({ code: 'class-full' }), append('b')]
    const results = await Promise.all(updates.map(update => records.changeInBatch('join', update)))
    expect([written, results.map(({ ok }) => ok)]).toEqual([['ab'], [true, false, true]])
  })

  test('never overtakes a change of another kind', async () => {
    const { records, written } = createRecordStore()
    await Promise.all([
      records.changeInBatch('vote', append('a')),
      records.change(append('b')),
      records.changeInBatch('vote', append('c')),
      records.changeInBatch('join', append('d')),
    ])
    expect(written).toEqual(['a', 'ab', 'abc', 'abcd'])
  })

  test('fails as a whole if its write does, also for a duplicate that changed nothing', async () => {
    const { records, updateBody } = createRecordStore()
    updateBody.mockRejectedValueOnce(storeErrors.storageFailed('the disk is gone'))
    const afterPersist = vi.fn()
    const results = await Promise.all(
      [append('a'), acceptChange].map(update => records.changeInBatch('vote', update, afterPersist)),
    )
    expect([results.map(({ ok }) => ok), records.record.title, afterPersist.mock.calls]).toEqual([
      [false, false],
      '',
      [],
    ])
  })

  test('is split if its changes take long to compute', async () => {
    const { records, written } = createRecordStore()
    const slow = (record: ClassRecord) => {
      vi.advanceTimersByTime(3)
      return append('a')(record)
    }
    await Promise.all([slow, slow, slow].map(update => records.changeInBatch('join', update)))
    expect(written).toEqual(['aa', 'aaa'])
  })
})
