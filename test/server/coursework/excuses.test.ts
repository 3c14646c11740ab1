import { beforeEach, describe, expect, test } from 'vitest'
import { createExercise, saveGradingScale } from '#client/api/homework.ts'
import { fetchOwnWork } from '#client/api/own-work.ts'
import * as api from '#client/api/work.ts'
import { DEFAULT_SCALE } from '#shared/lesson/term/homework-levels.ts'
import { roundItemOf } from '#shared/wire/homework.ts'
import { itemKey } from '#shared/wire/work.ts'
import { closeLater, temporaryFolder } from '../../helpers/cleanup.ts'
import { startTestServer, textOf } from '../harness/classroom.ts'
import type { TestServer } from '../harness/classroom.ts'
import { createClassWithStudents, EXERCISE, ITEM, routeFetchTo, unwrap } from './work-fixtures.ts'

let server: TestServer
let folder: string
beforeEach(async () => {
  server = await startTestServer({ folder: (folder = temporaryFolder()) })
  closeLater(() => server.stop())
  routeFetchTo(() => server.url)
})

const { id: _id, ...SPEC } = EXERCISE

async function openClass() {
  const { instructor, students } = await createClassWithStudents(server.url, 2)
  const round = roundItemOf(await unwrap(createExercise(instructor, SPEC)))
  const fetchWork = () => unwrap(api.fetchClassWork(instructor))
  const fetchExcuses = async () => (await fetchWork()).students.map(({ excused }) => excused)
  return { instructor, ada: students[0]!, ben: students[1]!, round, fetchWork, fetchExcuses }
}

describe('an excuse', () => {
  test('needs no submission, is shown only to its student, and can be taken back', async () => {
    const { instructor, ada, ben, round, fetchExcuses } = await openClass()
    for (const item of [round, round, ITEM]) await unwrap(api.setExcused(instructor, { student: ada.id, item }, true))
    await unwrap(api.setExcused(instructor, { student: ada.id, item: ITEM }, false))
    expect(await fetchExcuses()).toEqual([[itemKey(round)], undefined])
    expect((await unwrap(fetchOwnWork(ada))).excused).toEqual([itemKey(round)])
    expect((await unwrap(fetchOwnWork(ben))).excused).toBeUndefined()
  })

  test('is refused from a student, for work that was not set, for a round to come, and for a stranger', async () => {
    const { instructor, ada, round } = await openClass()
    const results = [
      await api.setExcused(ada, { student: ada.id, item: round }, true),
      await api.setExcused(instructor, { student: ada.id, item: { ...round, occasion: 'hother' } }, true),
      await api.setExcused(instructor, { student: 'stranger', item: round }, true),
      await api.setExcused(instructor, { student: ada.id, item: { kind: 'attendance', round: 1 } }, true),
    ]
    const codes = ['instructor-only', 'homework-not-found', 'student-not-found'] as const
    const errors = [...codes.map(code => ({ code })), { code: 'round-not-finished', round: 1 } as const]
    expect(results).toMatchObject(errors.map(error => ({ reason: textOf(error) })))
  })

  test('of either record survives a merge and a restart', async () => {
    const { instructor, ada, ben, round, fetchExcuses } = await openClass()
    await unwrap(api.setExcused(instructor, { student: ada.id, item: round }, true))
    await unwrap(api.setExcused(instructor, { student: ben.id, item: ITEM }, true))
    await unwrap(api.mergeStudents(instructor, [{ from: ben.id, into: ada.id }]))
    await server.stop()
    server = await startTestServer({ folder })
    expect(await fetchExcuses()).toEqual([[round, ITEM].map(itemKey)])
  })
})

describe('overdue work', () => {
  test("is judged by the server's clock, and the choice to count it as zero is stored", async () => {
    const { instructor, fetchWork } = await openClass()
    await unwrap(createExercise(instructor, { ...SPEC, dueAtMs: Date.UTC(2099, 0) }))
    await unwrap(saveGradingScale(instructor, { ...DEFAULT_SCALE, isOverdueZero: true }))
    const { exercises, pastDueIds, scale } = await fetchWork()
    expect([pastDueIds, scale?.isOverdueZero]).toEqual([[exercises[0]?.id], true])
  })
})
