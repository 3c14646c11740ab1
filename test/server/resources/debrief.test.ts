import { expect, test } from 'vitest'
import type { ProjectorView } from '#shared/wire/messages.ts'
import { createTestClass, expectOk, factsOf, joinAt, startRound, until } from '../harness/classroom.ts'
import { startHeldServer } from '../harness/held-server.ts'

test("restores a debrief's results after a restart, even if the next mission is already chosen", async () => {
  const server = await startHeldServer()
  const {
    opened: { code, secret },
    instructor,
    students,
  } = await createTestClass(server.url, 1)
  const ana = students[0]!
  await startRound(instructor, 5, false, { level: 'L2' })
  await server.apply(ana.act({ kind: 'start-election' }))
  await server.apply(ana.act({ kind: 'become-leader' }))
  await server.clock.advanceUntil('the violation', () => factsOf(instructor, 0).some(({ kind }) => kind === 'violated'))
  await server.apply(instructor.command({ kind: 'end' }))
  const result = await ana.first('result')
  const { token } = await ana.first('welcome')
  await expectOk(instructor.command({ kind: 'set-up', missionId: 'heartbeat', level: 'L2', clusterSize: 5 }))
  const fetchRecording = async (encoding: string): Promise<string> => {
    const { recordings } = await instructor.first('recordings')
    return (
      await fetch(`${server.url}/api/recordings/${recordings[0]!.id}`, { headers: { 'accept-encoding': encoding } })
    ).text()
  }
  const text = await fetchRecording('gzip')
  await server.restart()
  const rejoined = await joinAt(server.url, code, { role: 'student', name: 'Ana', token })
  const instructorView = await joinAt(server.url, code, { role: 'instructor', secret })
  await until(
    'the end of the reading',
    () => instructorView.lobby.phase === 'debrief' && instructorView.lobby.loadState !== 'reading',
  )
  const response = await fetch(`${server.url}/api/projector/${code}`, {
    headers: { authorization: `Bearer ${secret}` },
  })
  const projector = (await response.json()) as ProjectorView
  expect(projector.clusters[0]?.result?.safety).toEqual(result.safety)
  expect(result.safety.causes).toBeGreaterThan(0)
  expect([projector.mission, (await instructorView.first('instructorView')).mission]).toEqual(['election', 'election'])
  expect(factsOf(instructorView, 0)).toEqual(factsOf(instructor, 0))
  expect(await rejoined.first('result')).toEqual(result)
  expect(await fetchRecording('identity')).toBe(text)
})

test('compares a round with the previous one after a restart', async () => {
  const server = await startHeldServer()
  const { opened, instructor, students } = await createTestClass(server.url, 1)
  for (const round of [1, 2]) {
    await startRound(instructor, 5, false, { level: 'L2' })
    if (round === 1) {
      await server.apply(students[0]!.act({ kind: 'start-election' }))
      await server.apply(students[0]!.act({ kind: 'become-leader' }))
      await server.clock.advanceUntil('the violation', () =>
        factsOf(instructor, 0).some(({ kind }) => kind === 'violated'),
      )
    }
    // A round that ends in its first minute is not compared.
    await server.clock.advance(16_000)
    await server.apply(instructor.command({ kind: 'end' }))
    await server.clock.advanceUntil('the recordings', () =>
      instructor.all('recordings').some(message => message.round === round),
    )
  }
  await server.restart()
  const response = await fetch(`${server.url}/api/projector/${opened.code}`, {
    headers: { authorization: `Bearer ${opened.secret}` },
  })
  expect(await response.json()).toMatchObject({
    round: 2,
    previous: { round: 1, clusters: [{ name: 'Heron', safety: { causes: 1 } }] },
  })
})
