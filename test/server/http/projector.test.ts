import { expect, test } from 'vitest'
import type { ProjectorView } from '#shared/wire/messages.ts'
import { createTestClass, expectOk, openClassAt, startRound } from '../harness/classroom.ts'
import { httpRequest } from '../harness/played-class.ts'
import { startHeldServer } from '../harness/held-server.ts'

test('the projector view gets no fault or badge, even while a cluster is projected', async () => {
  const server = await startHeldServer()
  const { opened, instructor } = await createTestClass(server.url, 6)
  await startRound(instructor, 3, false, { mission: 'election', level: 'L2' })
  await server.apply(instructor.command({ kind: 'pause' }))
  const fetchView = async () =>
    (await httpRequest<ProjectorView>(server.url, `/api/projector/${opened.code}`, { keys: [opened.secret] })).body
  const before = await fetchView()
  await expectOk(instructor.command({ kind: 'projector-faults', hidden: false }))
  await server.apply(
    instructor.command({ kind: 'fault', cluster: 0, type: 'partition', params: { side: ['B'] }, durationMs: null }),
  )
  expect(await fetchView()).toEqual(before)
  expect(JSON.stringify(before)).not.toMatch(/fault|badge|isLeader/i)
})

test('the projector view learns of an outage only once its round is over', async () => {
  const server = await startHeldServer()
  const { opened, instructor } = await createTestClass(server.url, 5)
  const fetchOutage = async () =>
    (await httpRequest<ProjectorView>(server.url, `/api/projector/${opened.code}`, { keys: [opened.secret] })).body
      .outage
  await server.apply(instructor.command({ kind: 'outage', id: 'github-2010' }))
  await server.apply(instructor.command({ kind: 'brief' }))
  expect(await fetchOutage()).toBeUndefined()
  await server.apply(instructor.command({ kind: 'start', chaos: true }))
  expect(await fetchOutage()).toBeUndefined()
  await server.apply(instructor.command({ kind: 'end' }))
  await expect.poll(fetchOutage).toBe('github-2010')
})

test.each([
  ['open', 'nickname'],
  ['locked', 'earlier-name'],
  ['links', 'personal-link'],
])('the projector view of a class whose admission is %s invites students with a %s', async (admission, joinsWith) => {
  const { url } = await startHeldServer()
  const { code, secret } = await openClassAt(url)
  await httpRequest(url, `/api/classes/${code}/work/admission`, { method: 'PUT', keys: [secret], body: { admission } })
  expect((await httpRequest(url, `/api/projector/${code}`, { keys: [secret] })).body).toMatchObject({ joinsWith })
})
