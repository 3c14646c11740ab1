import { afterAll, beforeAll, expect, test } from 'vitest'
import { inputsOf } from '#shared/recording/format.ts'
import { BOOKMARKS_MAX } from '#shared/wire/messages.ts'
import { createTestClass, expectOk, joinAt, startRound, startTestServer, textOf, until } from '../harness/classroom.ts'
import type { TestServer } from '../harness/classroom.ts'
import { httpRequest } from '../harness/played-class.ts'
import { memoryStore } from '../store/memory.ts'
import { parseRecording, replay } from '../../recordings.ts'

let server: TestServer
beforeAll(async () => {
  server = await startTestServer({ store: memoryStore() })
})
afterAll(async () => {
  await server.stop()
})

test('records a bookmark in every cluster without changing the digest, and sends it only to instructors', async () => {
  const { opened, instructor, students } = await createTestClass(server.url, 4)
  expect(await instructor.command({ kind: 'bookmark' })).toEqual({ ok: false, reason: textOf({ code: 'no-round' }) })
  await startRound(instructor, 3)
  await expectOk(instructor.command({ kind: 'pause' }))
  await until('the students to be told of the pause', () => students.every(page => page.lobby.paused))
  for (const page of students) page.clearReceived()
  await expectOk(instructor.command({ kind: 'bookmark' }))
  const first = await Promise.all(
    [0, 1].map(cluster => instructor.first('marks', message => message.cluster === cluster)),
  )
  expect(first.map(({ marks: bookmarks }) => bookmarks.length)).toEqual([1, 1])
  await expectOk(instructor.command({ kind: 'resume' }))
  await expectOk(instructor.command({ kind: 'bookmark' }))
  const both = await instructor.first(
    'marks',
    ({ cluster, marks: bookmarks }) => cluster === 1 && bookmarks.length === 2,
  )
  // A page that joins later receives all bookmarks in its snapshot.
  const second = await joinAt(server.url, opened.code, { role: 'instructor', secret: opened.secret, device: 'tablet' })
  expect((await second.first('instructorView')).clusters[1]?.bookmarks).toEqual(both.marks)
  expect(students.flatMap(page => page.all('marks'))).toEqual([])
  await expectOk(instructor.command({ kind: 'end' }))
  const { recordings } = await instructor.first('recordings')
  for (const { id, cluster } of recordings) {
    const read = parseRecording((await httpRequest(server.url, `/api/recordings/${id}`)).text)
    if (!read.ok) throw new Error(read.error)
    const bookmarks = inputsOf(read.recording).flatMap(input => (input.kind === 'bookmark' ? [input] : []))
    expect(bookmarks.map(({ atMs }) => atMs)).toEqual(
      instructor.all('marks').findLast(message => message.cluster === cluster)?.marks,
    )
    expect(bookmarks.map(({ text }) => text)).toEqual(['', ''])
    expect(replay(read.recording, read.damage)).toMatchObject({ digestOk: true, closed: true, damage: null })
  }
})

test('refuses bookmarks beyond the limit', async () => {
  const { instructor } = await createTestClass(server.url, 0)
  await startRound(instructor, 3)
  await expectOk(instructor.command({ kind: 'pause' }))
  for (let n = 0; n < BOOKMARKS_MAX; n++) {
    await expectOk(instructor.command({ kind: 'bookmark' }))
    // Stay within the message rate limit.
    await new Promise(resolve => {
      setTimeout(resolve, 60)
    })
  }
  expect(await instructor.command({ kind: 'bookmark' })).toEqual({
    ok: false,
    reason: textOf({ code: 'too-many-bookmarks', max: BOOKMARKS_MAX }),
  })
})
