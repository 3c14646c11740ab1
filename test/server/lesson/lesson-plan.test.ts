import { expect, test } from 'vitest'
import { conceptsLecture, firstLesson } from '#shared/lesson/plans/presets.ts'
import type { ProjectorView } from '#shared/wire/messages.ts'
import type { ClassWork } from '#shared/wire/work.ts'
import type { PlayedRounds, SeatedRounds } from '#shared/wire/rounds.ts'
import { createTestClass, expectOk, joinAt, startTestServer, textOf, until } from '../harness/classroom.ts'
import { httpRequest } from '../harness/played-class.ts'
import { makeWorksheet } from '../harness/sheet.ts'
import { firstWrite } from '../../attack/cases/work/fixtures.ts'
import { memoryStore } from '../store/memory.ts'

test('the current slide and session progress survive a restart, and students never receive the plan', async () => {
  const store = memoryStore()
  const first = await startTestServer({ store: { ...store, close: () => Promise.resolve() } })
  const { opened, instructor, students } = await createTestClass(first.url, 1)
  const { code, secret } = opened
  const co = (await instructor.first('instructorWelcome')).links?.coInstructor ?? ''
  await expectOk(instructor.command({ kind: 'session', plan: conceptsLecture }))
  await expectOk(instructor.command({ kind: 'session-go', step: 2, cue: 0 }))
  await instructor.first('plan', ({ plan }) => plan?.steps.length === 1)
  await expectOk(instructor.command({ kind: 'start', chaos: true }))
  await expectOk(instructor.command({ kind: 'end' }))
  await instructor.first('session', ({ running }) => running?.at.step === 3 && running.at.cue === 0)
  await expectOk(instructor.command({ kind: 'session-go', step: 4, cue: 0 }))
  await until('the sheet', () => students[0]?.lobby.shown?.sheet === 'partition-table')
  const { running } = await instructor.first('session', message => message.running?.at.step === 4)
  expect(students[0]?.all('session')).toEqual([])
  await first.stop()

  const second = await startTestServer({ store })
  const coInstructor = await joinAt(second.url, code, { role: 'instructor', secret: co })
  expect((await coInstructor.first('session')).running).toEqual(running)
  expect(
    (await httpRequest<ProjectorView>(second.url, `/api/projector/${code}`, { keys: [secret] })).body.activeSlide,
  ).toMatchObject({
    slide: { kind: 'sheet', sheet: 'partition-table', minutes: 5 },
    submissionCount: 0,
  })
  expect(await coInstructor.command({ kind: 'show', slide: { kind: 'card', card: 'zab' } })).toEqual({
    ok: false,
    reason: textOf({ code: 'content-not-found' }),
  })
  await second.stop()
})

test('a practice round is in no list of rounds, and the round after it is round 1', async () => {
  const store = memoryStore()
  const server = await startTestServer({ store })
  const { opened, instructor, students } = await createTestClass(server.url, 1)
  const fetchAsInstructor = async <Body>(path: string): Promise<Body> =>
    (await httpRequest<Body>(server.url, path, { keys: [opened.secret] })).body
  await expectOk(instructor.command({ kind: 'session', plan: firstLesson }))
  await expectOk(instructor.command({ kind: 'session-go', step: 2, cue: 0 }))
  // Round 1 is too short for Compare screens.
  for (const nextStep of [4, 6]) {
    await expectOk(instructor.command({ kind: 'start', chaos: true }))
    await expectOk(instructor.command({ kind: 'end' }))
    await instructor.first('session', ({ running }) => running?.at.step === nextStep)
  }
  const { recordings } = await instructor.first('recordings')
  const { student, token = '' } = (await students[0]?.first('welcome')) ?? {}

  const played = await fetchAsInstructor<PlayedRounds>(`/api/classes/${opened.code}/recordings`)
  expect(played.rounds).toMatchObject([{ round: 1, clusters: [{ id: recordings[0]?.id }] }])
  const seated = await fetchAsInstructor<SeatedRounds>(`/api/classes/${opened.code}/seatings`)
  expect(seated.rounds).toMatchObject([{ round: 1, clusters: [{ seats: [student, null, null, null, null] }] }])
  expect(await fetchAsInstructor<ProjectorView>(`/api/projector/${opened.code}`)).toMatchObject({ round: 1 })
  const stored = await store.listRecordings(opened.code)
  expect(stored.find(({ recordingId }) => recordingId === recordings[0]?.id)?.header).toMatchObject({ roundNumber: 1 })

  const body = firstWrite(makeWorksheet('Text'))
  await httpRequest(server.url, `/api/classes/${opened.code}/work/own/sheet.explain.r1`, {
    keys: [token],
    method: 'PUT',
    body,
  })
  await expectOk(instructor.command({ kind: 'show', slide: { kind: 'sheet', sheet: 'explain', minutes: 5 } }))
  expect((await fetchAsInstructor<ProjectorView>(`/api/projector/${opened.code}`)).activeSlide?.submissionCount).toBe(1)
  const { assignedSheets } = await fetchAsInstructor<ClassWork>(`/api/classes/${opened.code}/work`)
  expect(assignedSheets).toContain('sheet.explain.r1')
  await server.stop()
})
