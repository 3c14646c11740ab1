// The limit on total storage, as instructors, students and the operator meet it.
import { beforeEach, describe, expect, onTestFinished, test, vi } from 'vitest'
import { createExercise } from '#client/api/homework.ts'
import { postLesson } from '#client/api/lessons.ts'
import * as api from '#client/api/work.ts'
import { logger } from '#server/infra/logger.ts'
import { STORAGE_CHECK_INTERVAL_MS } from '#server/ownership/store-watch.ts'
import type { Store } from '#server/store/types.ts'
import { firstLesson } from '#shared/lesson/plans/presets.ts'
import { createTestClass, expectOk, joinAt, openClassAt, startRound, textOf, until } from '../harness/classroom.ts'
import { startHeldServer } from '../harness/held-server.ts'
import type { HeldServer } from '../harness/held-server.ts'
import { httpRequest } from '../harness/played-class.ts'
import { makeWorksheet } from '../harness/sheet.ts'
import { memoryStore } from '../store/memory.ts'
import { createClassWithStudents, EXERCISE, ITEM, routeFetchTo, unwrap } from '../coursework/work-fixtures.ts'

const FULL = textOf({ code: 'storage-limit-reached' })

let store: Store
let server: HeldServer
beforeEach(async () => {
  store = memoryStore()
  server = await startHeldServer({ store })
  routeFetchTo(() => server.url)
})

/** Sets the limit so that the classes use `share` of it. */
async function fillTo(share: number): Promise<void> {
  await store.setStorageLimit(Math.floor((await store.readUsage()).bytes / share))
}

const postClass = () => httpRequest(server.url, '/api/classes', { method: 'POST', body: { title: 'Next' } })

test('a server without the setting returns to the default limit', async () => {
  await store.setStorageLimit(7)
  await server.restart()
  expect((await store.readUsage()).bytesMax).toBe(5_000_000_000)
})

describe('at the storage limit', () => {
  test('a new class is refused until an old one is deleted', async () => {
    const { code, secret } = await openClassAt(server.url, 'A class of last term')
    await fillTo(1)
    expect(await postClass()).toMatchObject({ status: 422, body: { error: FULL } })
    await httpRequest(server.url, `/api/classes/${code}`, { method: 'DELETE', keys: [secret] })
    expect((await postClass()).status).toBe(201)
  })

  test('a new student is refused, and a known one returns', async () => {
    const { opened, students } = await createTestClass(server.url, 1)
    const { token } = await students[0]!.first('welcome')
    await fillTo(1)
    await expect(joinAt(server.url, opened.code, { role: 'student', name: 'Ben' })).rejects.toMatchObject({ code: 422 })
    expect(await api.enrol(opened.code, 'Ben')).toMatchObject({ reason: FULL })
    await joinAt(server.url, opened.code, { role: 'student', name: '', token })
  })

  test('a round does not start until the limit is raised', async () => {
    const { instructor } = await createTestClass(server.url, 1)
    await fillTo(1)
    await expect(startRound(instructor, 3)).rejects.toThrow(FULL)
    await fillTo(0.5)
    await expectOk(instructor.command({ kind: 'start', chaos: false }))
  })

  test('new work, homework and lessons are refused, and the pages do not retry', async () => {
    const { instructor, students } = await createClassWithStudents(server.url, 1)
    await fillTo(1)
    const refusal = { ok: false, reason: FULL, isNotFound: false }
    expect(await api.createPieceWriter(students[0]!, ITEM, 0).submit(makeWorksheet('mine'))).toEqual(refusal)
    const { id: _id, ...homework } = EXERCISE
    expect(await createExercise(instructor, homework)).toEqual(refusal)
    expect(await postLesson(instructor, { ...firstLesson, title: 'Monday' })).toEqual(refusal)
  })

  test('work can still be graded and read', async () => {
    const { instructor, students } = await createClassWithStudents(server.url, 1)
    await unwrap(api.createPieceWriter(students[0]!, ITEM, 0).submit(makeWorksheet('mine')))
    await fillTo(2)
    const grade = { of: 1, level: 'excellent', line: 'Good' } as const
    await unwrap(api.gradeSubmission(instructor, { student: students[0]!.id, item: ITEM }, grade))
    expect((await unwrap(api.fetchClassWork(instructor))).pieces).toMatchObject([{ grade: { level: 'excellent' } }])
  })

  test('a running round goes on, and is ended with its results stored at a tenth beyond the limit', async () => {
    const { opened, instructor } = await createTestClass(server.url, 1)
    await startRound(instructor, 3)
    await fillTo(1)
    await server.clock.advance(STORAGE_CHECK_INTERVAL_MS)
    await expectOk(instructor.command({ kind: 'pause' }))
    await fillTo(1.1)
    await server.clock.advance(STORAGE_CHECK_INTERVAL_MS)
    await until('the debrief', () => instructor.lobby.phase === 'debrief')
    await expect.poll(() => store.listResults(opened.code)).toHaveLength(1)
  })
})

describe('before the storage limit', () => {
  test("each instructor's page is warned once, from 80%", async () => {
    const { instructor } = await createTestClass(server.url, 0)
    const noticesAt = async (share: number): Promise<string[]> => {
      instructor.clearReceived()
      await fillTo(share)
      await server.clock.advance(STORAGE_CHECK_INTERVAL_MS)
      // The reply follows any notice.
      await instructor.command({ kind: 'end' })
      return instructor.all('notice').map(textOf)
    }
    const warning = textOf({ code: 'storage-limit-near' })
    expect([await noticesAt(0.79), await noticesAt(0.81), await noticesAt(0.82)]).toEqual([[], [warning], []])
  })

  test('the operator is warned once, with the remedy', async () => {
    const warn = vi.spyOn(logger, 'warn')
    onTestFinished(() => warn.mockRestore())
    await openClassAt(server.url)
    await fillTo(0.81)
    await server.clock.advance(2 * STORAGE_CHECK_INTERVAL_MS)
    expect(warn.mock.calls).toEqual([[{}, expect.stringMatching(/Delete old classes.*raise STORAGE_MAX_MB/)]])
  })
})
