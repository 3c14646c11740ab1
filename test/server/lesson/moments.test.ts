import { describe, expect, onTestFinished, test } from 'vitest'
import type { LessonPlan, QuestionCue } from '#shared/classroom/lesson/plan.ts'
import { appendQuestion, newLesson } from '#shared/lesson/plans/own-lesson.ts'
import { encodeLessonPlan, parseLessonPlan } from '#shared/lesson/plans/plan-file.ts'
import { createTestClass, expectOk, joinAt, startTestServer, until } from '../harness/classroom.ts'
import { httpRequest } from '../harness/played-class.ts'
import { memoryStore } from '../store/memory.ts'

const moment = { recording: 'SECRET-recording', fragment: '#t=1000&decision=SECRET' }
const question: QuestionCue = {
  kind: 'question',
  text: 'Who leads?',
  options: ['A', 'B'],
  right: { option: 1, why: '' },
}
const lessonWith = (cue: QuestionCue): LessonPlan => ({
  ...appendQuestion(newLesson('election'), cue),
  title: 'Monday',
})
const plan = lessonWith({ ...question, moment })
const atQuestion = { step: plan.steps.length - 1, cue: 0 }

describe("a lesson's moment", () => {
  test('reaches no student and no holder of the projector key, in any state of its vote', async () => {
    const server = await startTestServer({ store: memoryStore() })
    onTestFinished(() => server.stop())
    const { url } = server
    const { opened, instructor, students } = await createTestClass(url, 1)
    const { code, secret } = opened
    const student = students[0]!
    const projectorKey = (await instructor.first('instructorWelcome')).links!.projector
    const { token } = await student.first('welcome')
    const seen: unknown[] = []
    student.room.onStateChange(lobby => seen.push(JSON.stringify(lobby)))
    const send = async (command: Parameters<typeof instructor.command>[0]): Promise<void> => {
      await expectOk(instructor.command(command))
      seen.push((await httpRequest(url, `/api/projector/${code}`, { keys: [projectorKey] })).text)
    }

    await httpRequest(url, `/api/classes/${code}/lessons`, { keys: [secret], method: 'POST', body: plan })
    await send({ kind: 'session', plan })
    await send({ kind: 'session-go', ...atQuestion })
    const asked = await until('the question', () => student.all('question').at(-1)?.question ?? undefined)
    student.room.send('answer', { seq: 1, question: asked.n, option: 0, confidence: null })
    await expectOk(student.answer(1))
    const latecomer = await joinAt(url, code, { role: 'student', name: 'Late' })
    await latecomer.first('question')
    await send({ kind: 'vote-again' })
    await send({ kind: 'close-question' })
    await send({ kind: 'close-question', disclosure: 'answer' })
    await student.first('question', message => message.question?.disclosure === 'answer')
    await until('the slide', () => student.lobby.shown?.title === question.text)
    await send({ kind: 'session', plan: null })
    for (const key of [token, projectorKey])
      for (const path of ['', '/lessons', '/rounds'])
        seen.push((await httpRequest(url, `/api/classes/${code}${path}`, { keys: [key] })).text)

    expect(JSON.stringify(instructor.received)).toContain(moment.recording)
    expect(JSON.stringify(seen)).toContain(question.text)
    expect(JSON.stringify([seen, student.received, latecomer.received, latecomer.lobby])).not.toContain('SECRET')
  })

  test('stays in the saved and the running lesson over a restart', async () => {
    const store = memoryStore()
    const first = await startTestServer({ store: { ...store, close: () => Promise.resolve() } })
    const { opened, instructor } = await createTestClass(first.url, 0)
    const { code, secret } = opened
    const path = `/api/classes/${code}/lessons`
    await httpRequest(first.url, path, { keys: [secret], method: 'POST', body: plan })
    await expectOk(instructor.command({ kind: 'session', plan }))
    await first.stop()
    const second = await startTestServer({ store })
    onTestFinished(() => second.stop())
    const back = await joinAt(second.url, code, { role: 'instructor', secret })
    expect((await back.first('session')).running?.plan).toEqual(plan)
    const saved = await httpRequest<string[]>(second.url, path, { keys: [secret] })
    expect(saved.body.map(text => parseLessonPlan(text))).toEqual([{ ok: true, plan }])
  })

  test('is exported as a plain question', () => {
    expect(parseLessonPlan(encodeLessonPlan(plan))).toEqual({ ok: true, plan: lessonWith(question) })
  })
})
