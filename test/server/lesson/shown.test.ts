import { expect, test } from 'vitest'
import { presetPlans } from '#shared/lesson/sessions/ready.ts'
import type { ProjectorView } from '#shared/wire/messages.ts'
import { classOf, done, joinAt, serve, until } from '../harness/classroom.ts'
import { httpRequest } from '../harness/shared-class.ts'
import { memoryStore } from '../store/memory.ts'

test('the current slide and session progress survive a restart, and students never receive the plan', async () => {
  const store = memoryStore()
  const first = await serve({ store: { ...store, close: () => Promise.resolve() } })
  const { opened, instructor, students } = await classOf(first.url, 1)
  const { code, secret } = opened
  const co = (await instructor.first('hostWelcome')).links?.coInstructor ?? ''
  await done(instructor.command({ kind: 'session', plan: presetPlans.lesson }))
  await done(instructor.command({ kind: 'session-go', step: 2, cue: 0 }))
  await instructor.first('plan', ({ plan }) => plan?.steps.length === 1)
  await done(instructor.command({ kind: 'start', chaos: true }))
  await done(instructor.command({ kind: 'end' }))
  await instructor.first('session', ({ running }) => running?.at.step === 3 && running.at.cue === 0)
  await done(instructor.command({ kind: 'session-go', step: 4, cue: 0 }))
  await until('the sheet', () => students[0]?.lobby.shown.includes('partition-table'))
  const { running } = await instructor.first('session', message => message.running?.at.step === 4)
  expect(students[0]?.all('session')).toEqual([])
  await first.stop()

  const second = await serve({ store })
  const helper = await joinAt(second.url, code, { role: 'host', secret: co })
  expect((await helper.first('session')).running).toEqual(running)
  expect(
    (await httpRequest<ProjectorView>(second.url, `/api/wall/${code}`, { keys: [secret] })).body.activeSlide,
  ).toMatchObject({
    slide: { kind: 'sheet', sheet: 'partition-table', minutes: 5 },
    submissionCount: 0,
  })
  expect(await helper.command({ kind: 'show', slide: { kind: 'card', card: 'raft' } })).toEqual({
    ok: false,
    reason: 'This server has no such card, sheet or mission.',
  })
  await second.stop()
})
