import { describe, expect, onTestFinished, test } from 'vitest'
import { SAVED_LESSONS_MAX, LESSON_BYTES_MAX } from '#shared/classroom/lesson/plan.ts'
import { lessonsFileOf } from '#shared/lesson/plans/lessons-file.ts'
import { firstLesson } from '#shared/lesson/plans/presets.ts'
import { createTestClass, startTestServer } from '../harness/classroom.ts'
import { httpRequest } from '../harness/played-class.ts'
import { memoryStore } from '../store/memory.ts'

const lesson = { ...firstLesson, title: 'Monday' }

async function openClass() {
  const server = await startTestServer({ store: memoryStore() })
  onTestFinished(() => server.stop())
  const created = await createTestClass(server.url, 1)
  const { code, secret } = created.opened
  const request = (method: string, body?: object, keys = [secret], path = '') =>
    httpRequest<string[]>(server.url, `/api/classes/${code}/lessons${path}?title=Monday`, { method, body, keys })
  return { ...created, request }
}

describe('the saved lessons of a class', () => {
  test('are for its instructors and co-instructors alone', async () => {
    const { instructor, students, request } = await openClass()
    const links = (await instructor.first('instructorWelcome')).links!
    const { token } = await students[0]!.first('welcome')
    await request('POST', lesson)
    for (const keys of [[], [token], [links.projector]])
      for (const method of ['GET', 'POST', 'DELETE']) {
        const { body } = await request(method, method === 'POST' ? lesson : undefined, keys)
        expect(body.reason, method).toEqual({ code: 'instructor-only' })
      }
    const { body } = await request('GET', undefined, [links.coInstructor])
    expect(body.map(text => JSON.parse(text))).toEqual([lesson])
  })

  test('must be valid, titled and small', async () => {
    const { request } = await openClass()
    const bodies = [{ ...lesson, steps: [] }, firstLesson, { ...lesson, title: 'x'.repeat(LESSON_BYTES_MAX) }]
    const replies = await Promise.all(bodies.map(body => request('POST', body)))
    expect(replies.map(({ status }) => status)).toEqual([400, 400, 413])
  })

  test('are imported in one request, even the most and the largest, by instructors alone', async () => {
    const { request } = await openClass()
    const cues = Array.from({ length: 39 }, () => ({ kind: 'text' as const, title: '', markdown: 'x'.repeat(1_480) }))
    const large = { ...lesson, steps: [{ kind: 'concepts' as const, minutes: 50, cues }] }
    const lessons = Array.from({ length: SAVED_LESSONS_MAX }, (_, n) => ({ ...large, title: `Week ${n}` }))
    expect((await request('POST', lessonsFileOf([lesson]), [], '/import')).body.reason).toEqual({
      code: 'instructor-only',
    })
    expect((await request('POST', lessonsFileOf(lessons), undefined, '/import')).status).toBe(204)
    expect((await request('GET')).body.map(text => JSON.parse(text).title)).toEqual(lessons.map(({ title }) => title))
  })

  test('are limited in number', async () => {
    const { request } = await openClass()
    for (let n = 0; n < SAVED_LESSONS_MAX; n++) await request('POST', { ...lesson, title: `Week ${n}` })
    expect((await request('POST', lesson)).body.reason).toEqual({ code: 'too-many-lessons', max: SAVED_LESSONS_MAX })
  })
})
