import { describe, expect, test } from 'vitest'
import type { ProjectorView } from '#shared/wire/messages.ts'
import { createTestClass, expectOk, joinAt, openClassAt, startRound, until } from '../harness/classroom.ts'
import { httpRequest } from '../harness/played-class.ts'
import { startHeldServer } from '../harness/held-server.ts'

const PARTITION = { type: 'partition', params: { side: ['B'] } }

/** Starts a round with faults on the projector, and isolates B in the first cluster. */
async function startClass(studentCount: number, mission = 'election', clusterSize = 3) {
  const server = await startHeldServer()
  const { opened, instructor, students } = await createTestClass(server.url, studentCount)
  await expectOk(instructor.command({ kind: 'projector-faults', hidden: false }))
  await startRound(instructor, clusterSize, false, { mission, level: 'L2' })
  await server.apply(instructor.command({ kind: 'fault', cluster: 0, ...PARTITION, durationMs: null }))
  const view = async () =>
    (await httpRequest<ProjectorView>(server.url, `/api/projector/${opened.code}`, { keys: [opened.secret] })).body
  const faults = async () => (await view()).clusters.map(cluster => cluster.faults)
  async function restart() {
    await server.restart()
    return joinAt(server.url, opened.code, { role: 'instructor', secret: opened.secret })
  }
  return { server, instructor, students, view, faults, restart }
}

describe('the faults in the projector view', () => {
  const running = [{ ...PARTITION, phase: 0 }]

  test('are those of each cluster, without id or end, until the round is over', async () => {
    const { server, instructor, faults } = await startClass(6)
    await expect.poll(faults).toEqual([running, []])
    await server.apply(instructor.command({ kind: 'end' }))
    await instructor.first('recordings')
    expect(await faults()).toEqual([undefined, undefined])
  })

  test('are withheld during a question', async () => {
    const { instructor, faults } = await startClass(1)
    await expectOk(instructor.command({ kind: 'ask', text: 'Has B crashed?', options: ['Yes', 'No'] }))
    expect(await faults()).toEqual([undefined])
    await expectOk(instructor.command({ kind: 'dismiss' }))
    await expect.poll(faults).toEqual([running])
  })

  test('are withheld if roles are secret', async () => {
    expect(await (await startClass(1, 'byzantine', 5)).faults()).toEqual([undefined])
  })

  test('stay on after a restart, until they are switched off', async () => {
    const { faults, restart } = await startClass(1)
    const again = await restart()
    await until('the round', () => !again.lobby.projectorHidesFaults && again.lobby.loadState === '')
    await expect.poll(faults).toEqual([running])
    await expectOk(again.command({ kind: 'projector-faults', hidden: true }))
    expect(await faults()).toEqual([undefined])
  })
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
