import { expect, test } from 'vitest'
import { advanceToSimTime, endedFaultIds, refusedWith, startedFaults } from '../harness/chaos.ts'
import { createTestClass, expectOk, joinAt, textOf } from '../harness/classroom.ts'
import { parseRecording, replay } from '../../helpers/recordings.ts'
import { startHeldServer } from '../harness/held-server.ts'

test('starts a round from a start position with students in its key seats, and resumes after a crash', async () => {
  const server = await startHeldServer()
  const { opened, instructor } = await createTestClass(server.url, 7)
  const setUpCommand = {
    kind: 'set-up',
    missionId: 'replicated-log',
    level: 'L2',
    clusterSize: 5,
    position: 'figure-8',
  } as const
  expect(await instructor.command({ ...setUpCommand, position: 'figure-9' })).toEqual(
    refusedWith(
      textOf({
        code: 'position-not-found',
        mission: 'replicated-log',
        position: 'figure-9',
        known: ['figure-7', 'figure-8', 'figure-8e'],
      }),
    ),
  )
  expect(await instructor.command({ ...setUpCommand, clusterSize: 7 })).toEqual(
    refusedWith(textOf({ code: 'position-size-mismatch', position: 'figure-8', required: 5, actual: 7 })),
  )
  await expectOk(instructor.command(setUpCommand))
  await expectOk(instructor.command({ kind: 'brief' }))
  await server.clock.advanceUntil('the briefing', () => instructor.lobby.phase === 'briefing')
  expect(
    instructor.lobby.clusters.map(({ seats }) =>
      [...seats].flatMap(({ node, student }) => (student ? [node] : [])).join(''),
    ),
  ).toEqual(['ABCE', 'ABE'])
  await expectOk(instructor.command({ kind: 'start', chaos: true }))
  await advanceToSimTime(server, instructor, 5_000)
  await expectOk(instructor.command({ kind: 'pause' }))
  await server.crashAndRestart()

  const again = await joinAt(server.url, opened.code, { role: 'instructor', secret: opened.secret })
  await again.first('instructorView')
  expect(startedFaults(again).map(({ fault }) => fault)).toEqual(['a-is-gone', 'e-is-away', 'only-e'])
  expect(endedFaultIds(again)).not.toContain('a-is-gone')
  await expectOk(again.command({ kind: 'resume' }))
  await server.clock.advanceUntil('the network to heal at its milestone', () =>
    endedFaultIds(again).includes('a-is-gone'),
  )
  await server.apply(again.command({ kind: 'end' }))
  const { position, recordings } = await server.clock.advanceUntil('the recordings', () => again.all('recordings')[0])
  const read = parseRecording(await (await fetch(`${server.url}/api/recordings/${recordings[0]?.id}`)).text())
  expect(position).toBe('figure-8')
  if (!read.ok) throw new Error('the recording cannot be read')
  expect(read.recording.header.settings.position).toBe('figure-8')
  expect(replay(read.recording)).toMatchObject({ divergedAtFact: null })
})
