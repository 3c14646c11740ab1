import { afterAll, beforeAll, beforeEach, describe, expect, test } from 'vitest'
import type { ClassAccess } from '#client/api/http.ts'
import * as api from '#client/api/work.ts'
import { fetchOwnWork } from '#client/api/own-work.ts'
import { gradingStatusOf } from '#shared/wire/work.ts'
import { expectOk, joinAt, startTestServer, textOf } from '../harness/classroom.ts'
import type { TestServer } from '../harness/classroom.ts'
import { makeWorksheet } from '../harness/sheet.ts'
import { createClassWithStudents, ITEM, routeFetchTo, unwrap } from './work-fixtures.ts'
import { memoryStore } from '../store/memory.ts'

let server: TestServer
beforeAll(async () => {
  server = await startTestServer({ store: memoryStore() })
})
afterAll(() => server.stop())
beforeEach(() => routeFetchTo(() => server.url))

async function write(student: ClassAccess, how: 'save' | 'submit', text: string): Promise<void> {
  const { revision } = await unwrap(api.fetchOwnPiece(student, ITEM))
  await unwrap(api.createPieceWriter(student, ITEM, revision)[how](makeWorksheet(text)))
}

/** Returns the contents of a piece's earlier versions, newest first. */
async function readHistory(access: ClassAccess, student?: string) {
  const piece = student === undefined ? { item: ITEM } : { item: ITEM, student }
  const versions = await unwrap(api.fetchHistory(access, piece))
  return Promise.all(versions.map(({ ordinal }) => unwrap(api.fetchEarlierVersion(access, piece, ordinal))))
}

async function createClass(state: 'open' | 'ended' = 'open') {
  const { instructor, students } = await createClassWithStudents(server.url, 3)
  const view = await joinAt(server.url, instructor.code, { role: 'instructor', secret: instructor.key })
  if (state === 'ended') await view.command({ kind: 'close' })
  await expect.poll(async () => (await unwrap(api.fetchClassWork(instructor))).open).toBe(state === 'open')
  return { instructor, view, ada: students[0]!, twin: students[1]!, ben: students[2]! }
}

describe('earlier submissions', () => {
  test('the student and the instructor can read them, each with the grade that it had', async () => {
    const { instructor, ada } = await createClass()
    await write(ada, 'submit', 'first')
    await unwrap(
      api.gradeSubmission(instructor, { student: ada.id, item: ITEM }, { of: 1, level: 'not-yet', line: '' }),
    )
    await write(ada, 'submit', 'second')
    await write(ada, 'submit', 'third')
    const expected = [
      { content: makeWorksheet('second'), grade: null },
      { content: makeWorksheet('first'), grade: { level: 'not-yet' } },
    ]
    expect([await readHistory(ada), await readHistory(instructor, ada.id)]).toMatchObject([expected, expected])
  })

  test('a comment in the feedback is sent only to the instructor', async () => {
    const { instructor, ada } = await createClass()
    const grade = { of: 1, level: 'target', line: 'Good <!-- copied? -->' } as const
    await write(ada, 'submit', 'first')
    await unwrap(api.gradeSubmission(instructor, { student: ada.id, item: ITEM }, grade))
    await write(ada, 'submit', 'second')
    for (const reply of [fetchOwnWork(ada), api.fetchOwnPiece(ada, ITEM), readHistory(ada)])
      expect(JSON.stringify(await reply)).toContain('"line":"Good"')
    expect(await readHistory(instructor, ada.id)).toMatchObject([{ grade }])
  })

  test('a classmate cannot read them', async () => {
    const { ada, ben } = await createClass()
    for (const text of ['first', 'second']) await write(ada, 'submit', text)
    expect((await api.fetchEarlierVersion(ben, { item: ITEM, student: ada.id }, 1)).ok).toBe(false)
    expect(await readHistory(ben)).toEqual([])
  })
})

describe.each(['open', 'ended'] as const)('merging two students of an %s class', state => {
  test('keeps every submission, draft and grade, and both tokens reach them', async () => {
    const { instructor, ada, twin } = await createClass(state)
    await write(ada, 'submit', 'old laptop')
    await unwrap(api.gradeSubmission(instructor, { student: ada.id, item: ITEM }, { of: 1, level: 'target', line: '' }))
    await write(ada, 'save', 'old draft')
    for (const text of ['new laptop', 'final']) await write(twin, 'submit', text)
    await unwrap(api.mergeStudents(instructor, [{ from: twin.id, into: ada.id }]))
    const { students, pieces } = await unwrap(api.fetchClassWork(instructor))
    expect(students).toHaveLength(2)
    expect(pieces).toMatchObject([{ student: ada.id, submission: { n: 3 }, grade: { level: 'target' } }])
    expect(pieces.map(gradingStatusOf)).toEqual(['changed'])
    expect((await unwrap(api.fetchOwnPiece(twin, ITEM))).content).toEqual(makeWorksheet('final'))
    const contentsOf = (versions: { content: unknown }[]) => versions.map(({ content }) => content)
    expect(contentsOf(await readHistory(ada))).toEqual(
      ['old draft', 'new laptop', 'old laptop'].map(text => makeWorksheet(text)),
    )
    expect(contentsOf(await readHistory(instructor, ada.id))).toEqual(
      ['new laptop', 'old laptop'].map(text => makeWorksheet(text)),
    )
  })

  test('can be repeated, and loses no write that arrives meanwhile', async () => {
    const { instructor, ada, twin } = await createClass(state)
    const merge = () => unwrap(api.mergeStudents(instructor, [{ from: twin.id, into: ada.id }]))
    await Promise.all([merge(), unwrap(api.createPieceWriter(twin, ITEM, 0).submit(makeWorksheet('mine'))), merge()])
    expect((await unwrap(api.fetchClassWork(instructor))).pieces).toMatchObject([{ student: ada.id }])
  })

  test('changes nothing if one pair is invalid', async () => {
    const { instructor, ada, twin, ben } = await createClass(state)
    await write(twin, 'submit', 'mine')
    const merges = [
      { from: twin.id, into: ada.id },
      { from: ben.id, into: 'nobody' },
    ]
    expect((await api.mergeStudents(instructor, merges)).ok).toBe(false)
    expect((await unwrap(api.fetchClassWork(instructor))).pieces).toMatchObject([{ student: twin.id }])
  })
})

test('refuses to merge a student who is playing a round', async () => {
  const { instructor, view, ada, twin } = await createClass()
  await joinAt(server.url, instructor.code, { role: 'student', name: '', token: twin.key })
  await expectOk(view.command({ kind: 'brief' }))
  await expectOk(view.command({ kind: 'start', chaos: false }))
  expect(await api.mergeStudents(instructor, [{ from: twin.id, into: ada.id }])).toMatchObject({
    reason: textOf({ code: 'merge-during-round' }),
  })
})
