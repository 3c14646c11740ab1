// The lessons that are saved with a class. They hold notes and right answers, so only its instructors reach them.

import express from 'express'
import type { Express, Request, Response } from 'express'
import { SAVED_LESSONS_MAX, LESSON_BYTES_MAX } from '#shared/classroom/lesson/plan.ts'
import { parseLessonPlan } from '#shared/lesson/plans/plan-file.ts'
import { RateLimiter } from '../infra/rate-limiter.ts'
import { tooManyRequestsError } from '../infra/refusal.ts'
import type { ClassRow } from '../store/types.ts'
import { sendError } from './errors.ts'
import type { RouteDependencies } from './recording-access.ts'

const PATH = '/api/classes/:code/lessons'
/** Maximum number of requests for one class in a minute. It lets a page fill an empty class with lessons. */
const REQUESTS = { points: 2 * SAVED_LESSONS_MAX, windowS: 60 }

/** Registers the routes that list, save and delete lessons. A lesson is identified by its title. */
export function lessonRoutes(router: Express, { store, access }: RouteDependencies): void {
  const requests = new RateLimiter(REQUESTS)
  // As text, so that only an instructor's request is parsed.
  const text = express.text({ limit: LESSON_BYTES_MAX, type: 'application/json' })

  async function authorize(request: Request, response: Response): Promise<ClassRow> {
    const row = await access.requireInstructor(request, response)
    if (!(await requests.consume(row.classId))) throw tooManyRequestsError()
    return row
  }

  router.get(PATH, async (request, response) => {
    const row = await authorize(request, response)
    response.json(await store.listLessons(row.classId))
  })

  router.post(PATH, text, async (request, response) => {
    const row = await authorize(request, response)
    const parsed = parseLessonPlan(String(request.body))
    if (!parsed.ok || parsed.plan.title === undefined) return sendError(response, 400, { code: 'unreadable-request' })
    const lesson = { title: parsed.plan.title, body: JSON.stringify(parsed.plan) }
    if (await store.guardedByKey(row).saveLesson(row.classId, lesson, SAVED_LESSONS_MAX)) response.status(204).end()
    else sendError(response, 409, { code: 'too-many-lessons', max: SAVED_LESSONS_MAX })
  })

  router.delete(PATH, async (request, response) => {
    const row = await authorize(request, response)
    const { title } = request.query
    if (typeof title !== 'string') return sendError(response, 400, { code: 'unreadable-request' })
    await store.guardedByKey(row).removeLesson(row.classId, title)
    response.status(204).end()
  })
}
