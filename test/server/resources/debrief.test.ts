import { expect, onTestFinished, test } from 'vitest'
import type { ProjectorView } from '#shared/wire/messages.ts'
import { classOf, done, factsOf, joinAt, serve, startRound, until } from '../harness/classroom.ts'
import { memoryStore } from '../store/memory.ts'

test("restores a debrief's results after a restart, even if the next mission is already chosen", async () => {
  const store = { ...memoryStore(), async close() {} }
  let served = await serve({ store })
  onTestFinished(() => served.stop())
  const {
    opened: { code, secret },
    instructor,
    students,
  } = await classOf(served.url, 1)
  const ana = students[0]!
  await startRound(instructor, 5, false, { level: 'L2' })
  await done(ana.act({ kind: 'stand' }))
  await done(ana.act({ kind: 'lead' }))
  await until('the breach', () => factsOf(instructor, 0).some(({ kind }) => kind === 'breached'))
  await done(instructor.command({ kind: 'end' }))
  const score = await ana.first('score')
  const { token } = await ana.first('welcome')
  await done(instructor.command({ kind: 'set-up', scenario: 'heartbeat', level: 'L2', clusterSize: 5 }))
  const textOf = async (encoding: string): Promise<string> => {
    const { recordings } = await instructor.first('recordings')
    return (
      await fetch(`${served.url}/api/recordings/${recordings[0]!.id}`, { headers: { 'accept-encoding': encoding } })
    ).text()
  }
  const text = await textOf('gzip')
  await served.stop()

  served = await serve({ store })
  const back = await joinAt(served.url, code, { role: 'student', name: 'Ana', token })
  const instructorView = await joinAt(served.url, code, { role: 'host', secret })
  await until(
    'the end of the reading',
    () => instructorView.lobby.phase === 'debrief' && instructorView.lobby.readback !== 'reading',
  )
  const answer = await fetch(`${served.url}/api/wall/${code}`, { headers: { authorization: `Bearer ${secret}` } })
  const projector = (await answer.json()) as ProjectorView
  expect(projector.clusters[0]?.violations.map(({ claim: invariant }) => invariant)).toContain('quorum-to-lead')
  expect([projector.mission, (await instructorView.first('cockpit')).mission]).toEqual(['election', 'election'])
  expect(factsOf(instructorView, 0)).toEqual(factsOf(instructor, 0))
  expect(await back.first('score')).toEqual(score)
  expect(await textOf('identity')).toBe(text)
})
