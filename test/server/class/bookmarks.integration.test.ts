import { beforeEach, expect, test } from 'vitest'
import { inputsOf } from '#shared/recording/format.ts'
import { BOOKMARKS_MAX } from '#shared/wire/messages.ts'
import { createTestClass, expectOk, joinAt, startRound, textOf, until } from '../harness/classroom.ts'
import { httpRequest } from '../harness/played-class.ts'
import { parseRecording, replay } from '../../recordings.ts'
import { startHeldServer } from '../harness/held-server.ts'
import type { HeldServer } from '../harness/held-server.ts'
import { createTestSession, FakePage } from '../harness/session.ts'
import { closeLater } from '../../cleanup.ts'

let server: HeldServer
beforeEach(async () => {
  server = await startHeldServer()
})

test('records a bookmark in every cluster without changing the digest, and sends it only to instructors', async () => {
  const { opened, instructor, students } = await createTestClass(server.url, 4)
  expect(await instructor.command({ kind: 'bookmark' })).toEqual({ ok: false, reason: textOf({ code: 'no-round' }) })
  await startRound(instructor, 3)
  await expectOk(instructor.command({ kind: 'pause' }))
  await until('the students to be told of the pause', () => students.every(page => page.lobby.paused))
  for (const page of students) page.clearReceived()
  await server.apply(instructor.command({ kind: 'bookmark' }))
  const first = await Promise.all(
    [0, 1].map(cluster => instructor.first('marks', message => message.cluster === cluster)),
  )
  expect(first.map(({ marks: bookmarks }) => bookmarks.length)).toEqual([1, 1])
  await expectOk(instructor.command({ kind: 'resume' }))
  await server.apply(instructor.command({ kind: 'bookmark' }))
  const both = await instructor.first(
    'marks',
    ({ cluster, marks: bookmarks }) => cluster === 1 && bookmarks.length === 2,
  )
  // A page that joins later receives all bookmarks in its snapshot.
  const second = await joinAt(server.url, opened.code, { role: 'instructor', secret: opened.secret, device: 'tablet' })
  expect((await second.first('instructorView')).clusters[1]?.bookmarks).toEqual(both.marks)
  expect(students.flatMap(page => page.all('marks'))).toEqual([])
  await server.apply(instructor.command({ kind: 'end' }))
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
  // A page without a socket has no limit on messages.
  const session = await createTestSession({ clock: server.clock })
  closeLater(() => session.dispose())
  const instructor = await FakePage.instructor(session)
  await instructor.command({ kind: 'brief' })
  await instructor.command({ kind: 'start', chaos: false })
  await instructor.command({ kind: 'pause' })
  for (let n = 0; n < BOOKMARKS_MAX; n++) expect(await instructor.command({ kind: 'bookmark' })).toBeNull()
  expect(await instructor.command({ kind: 'bookmark' })).toBe(
    textOf({ code: 'too-many-bookmarks', max: BOOKMARKS_MAX }),
  )
})
