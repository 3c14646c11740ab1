import { expect, test } from 'vitest'
import type { LessonPlan, RoundCue } from '#shared/classroom/lesson/plan.ts'
import { mapCues } from '#shared/lesson/plans/cues.ts'
import { appendQuestion, appendRound, newLesson } from '#shared/lesson/plans/own-lesson.ts'
import { parseLessonPlan } from '#shared/lesson/plans/plan-file.ts'
import { onePartition, partitionsAndCrash } from '#shared/lesson/plans/ready-faults.ts'
import { findOutage } from '#shared/outages/index.ts'
import type { ClassWork } from '#shared/wire/work.ts'
import { recordOf } from '#server/class/record-store.ts'
import { createTestClass, expectOk, joinAt, startTestServer, until } from '../harness/classroom.ts'
import type { TestPage } from '../harness/classroom.ts'
import { httpRequest } from '../harness/played-class.ts'
import { memoryStore } from '../store/memory.ts'

const withFirstRound = (plan: LessonPlan, settings: Partial<RoundCue>): LessonPlan =>
  mapCues(plan, cue => (cue.kind === 'round' ? { ...cue, ...settings } : cue))

async function playRound(instructor: TestPage, step: number): Promise<void> {
  await expectOk(instructor.command({ kind: 'session-go', step, cue: 0 }))
  await expectOk(instructor.command({ kind: 'start', chaos: true }))
  await expectOk(instructor.command({ kind: 'end' }))
  await instructor.first('session', ({ running }) => running?.at.step === step + 1)
}

test('a lesson survives a restart, and plays each round with its own mission, size and faults', async () => {
  const store = memoryStore()
  const first = await startTestServer({ store: { ...store, close: () => Promise.resolve() } })
  const { opened, instructor } = await createTestClass(first.url, 2)
  const { code, secret } = opened
  const playedLast = async () => recordOf((await store.readClass(code))!)?.playing
  const moment = { recording: 'an-earlier-recording', fragment: 'fact=12' }
  const plan = appendQuestion(
    appendRound(withFirstRound(newLesson('heartbeat'), { clusterSize: 4, faults: { plan: onePartition } }), {
      kind: 'round',
      minutes: 4,
      missionId: 'replicated-log',
      clusterSize: 3,
      chosen: { preVote: 1 },
      faults: { outage: 'cloudflare-2020' },
    }),
    { kind: 'question', text: 'What should A do?', options: ['Vote', 'Refuse'], moment },
  )
  await expectOk(instructor.command({ kind: 'session', plan }))
  await until('the lobby', () => instructor.lobby.missionId === 'heartbeat' && instructor.lobby.clusterSize === 4)
  await playRound(instructor, 1)
  expect(await playedLast()).toMatchObject({ setup: { missionId: 'heartbeat', clusterSize: 4 }, plan: onePartition })
  await first.stop()

  const second = await startTestServer({ store })
  const returned = await joinAt(second.url, code, { role: 'instructor', secret })
  const student = await joinAt(second.url, code, { role: 'student', name: 'Late' })
  expect((await returned.first('session')).running?.plan).toEqual(plan)
  await playRound(returned, 3)
  expect(await playedLast()).toMatchObject({
    setup: { missionId: 'replicated-log', clusterSize: 3, minutes: 4, chosen: { preVote: 1 } },
    plan: findOutage('cloudflare-2020')?.plan,
    outage: 'cloudflare-2020',
  })
  await expectOk(returned.command({ kind: 'session-go', step: 5, cue: 0 }))
  await student.first('question', ({ question }) => question?.text === 'What should A do?')
  await expectOk(returned.command({ kind: 'session', plan: null }))
  const work = await httpRequest<ClassWork>(second.url, `/api/classes/${code}/work`, { keys: [secret] })
  expect(work.body.suggestedHomework?.mission).toBe('replicated-log')
  await second.stop()
})

test('a lesson that version 3.0 left running gets the faults that it chose for all rounds', async () => {
  const store = memoryStore()
  const first = await startTestServer({ store: { ...store, close: () => Promise.resolve() } })
  const { opened, instructor } = await createTestClass(first.url, 1)
  await expectOk(instructor.command({ kind: 'session', plan: newLesson('election') }))
  await first.stop()

  const readClass: typeof store.readClass = async code => {
    const text = JSON.stringify(await store.readClass(code))
    return JSON.parse(text.replace('"mission":{"missionId":"election"', '$&,"faults":"cut"'))
  }
  const second = await startTestServer({ store: { ...store, readClass } })
  const returned = await joinAt(second.url, opened.code, { role: 'instructor', secret: opened.secret })
  await expectOk(returned.command({ kind: 'session-go', step: 1, cue: 0 }))
  expect((await returned.first('plan', ({ plan }) => plan !== null)).plan).toEqual(onePartition)
  await second.stop()
})

test('the largest valid lesson of fault plans, which has at least 180 faults, fits in a message', async () => {
  const server = await startTestServer()
  const { instructor } = await createTestClass(server.url, 1)
  const { steps, ...head } = partitionsAndCrash(0, 3)
  const faults = { plan: { ...head, steps: Array.from({ length: 10 }, () => steps).flat() } }
  let plan = withFirstRound(newLesson('election'), { faults })
  let faultCount = faults.plan.steps.length
  for (;;) {
    const longer = appendRound(plan, { kind: 'round', minutes: 8, faults })
    if (!parseLessonPlan(JSON.stringify(longer)).ok) break
    plan = longer
    faultCount += faults.plan.steps.length
  }
  expect(faultCount).toBeGreaterThanOrEqual(180)
  await expectOk(instructor.command({ kind: 'session', plan }))
  await server.stop()
})
