// Changes a class after a write has been authorised and before it is stored.

import { afterAll, beforeAll, beforeEach, describe, expect, test, vi } from 'vitest'
import { createExercise, withdrawExercise } from '#client/api/homework.ts'
import * as api from '#client/api/work.ts'
import { createSheetWork } from '#shared/lesson/sheets/sheet-work.ts'
import type { Json } from '#shared/sim/model/types.ts'
import { sheetItemOf } from '#shared/wire/homework.ts'
import { joinAt, startTestServer, textOf } from '../harness/classroom.ts'
import type { TestServer } from '../harness/classroom.ts'
import { httpRequest } from '../harness/played-class.ts'
import { memoryStore } from '../store/memory.ts'
import { createClassWithStudents, routeFetchTo, unwrap } from './work-fixtures.ts'

const HOMEWORK = {
  mission: 'quorum-store',
  level: 'L2',
  nodes: 5,
  sheets: ['partition-table'],
  dueAtMs: 1,
} as const

const store = memoryStore()
let server: TestServer
beforeAll(async () => {
  server = await startTestServer({ store })
})
afterAll(() => server.stop())
beforeEach(() => routeFetchTo(() => server.url))

/** Runs `change` when the next write has read its piece of work. */
function duringNextWrite(change: () => unknown): void {
  const spy = vi.spyOn(store, 'readWork').mockImplementationOnce(async (...args) => {
    spy.mockRestore()
    const row = await store.readWork(...args)
    await change()
    return row
  })
}

describe.each(['open', 'ended'])('in an %s class', state => {
  async function setUp() {
    const { instructor, students } = await createClassWithStudents(server.url, 2)
    const { code, key } = instructor
    const ada = students[0]!
    const exercise = await unwrap(createExercise(instructor, HOMEWORK))
    if (state === 'ended')
      await (await joinAt(server.url, code, { role: 'instructor', secret: key })).command({ kind: 'close' })
    const item = sheetItemOf(exercise, 'partition-table')
    const content = { ...createSheetWork('partition-table') } as Json
    return {
      benId: students[1]!.id,
      handIn: () => api.createPieceWriter(ada, item, 0).submit(content),
      importWork: () => api.importSubmission(instructor, item, { who: { student: ada.id }, content }),
      grade: () => api.gradeSubmission(instructor, { student: ada.id, item }, { of: 1, level: 'target', line: '' }),
      withdraw: () => withdrawExercise(instructor, exercise.id),
      removeStudent: () => api.removeStudents(instructor, [ada.id]),
      deleteClass: () => httpRequest(server.url, `/api/classes/${code}`, { method: 'DELETE', keys: [key] }),
      merge: () => api.mergeStudents(instructor, [{ from: ada.id, into: students[1]!.id }]),
      owners: async () => (await store.listWork(code, null)).map(({ student }) => student),
    }
  }

  test.each([
    ['withdraw', 'handIn'],
    ['withdraw', 'importWork'],
    ['removeStudent', 'handIn'],
    ['removeStudent', 'grade'],
    ['deleteClass', 'importWork'],
  ] as const)('%s during %s refuses the write and leaves no work', async (change, write) => {
    const actions = await setUp()
    if (write === 'grade') await unwrap(actions.handIn())
    duringNextWrite(actions[change])
    expect([(await actions[write]()).ok, await actions.owners()]).toEqual([false, []])
  })

  test('a merge during a hand-in moves the submission', async () => {
    const { handIn, merge, owners, benId } = await setUp()
    duringNextWrite(() => void merge())
    await unwrap(handIn())
    await expect.poll(owners).toEqual([benId])
  })

  test('homework whose worksheet was handed in cannot be withdrawn', async () => {
    const { handIn, withdraw } = await setUp()
    await unwrap(handIn())
    expect(await withdraw()).toMatchObject({ reason: textOf({ code: 'homework-has-submissions' }) })
  })
})
