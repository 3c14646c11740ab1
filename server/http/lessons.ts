// The lessons that are saved with a class. They hold notes and right answers, so only its instructors reach them.

import express from 'express'
import type { Express, Request, Response } from 'express'
import { SAVED_LESSONS_MAX, SESSION_BYTES_MAX } from '#shared/classroom/session/plan.ts'
import { parseSessionPlan } from '#shared/lesson/sessions/plan-file.ts'
import { JOIN_ERROR_CODES } from '#shared/wire/messages.ts'
import { RateLimiter } from '../infra/rate-limiter.ts'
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
  const text = express.text({ limit: SESSION_BYTES_MAX, type: 'application/json' })

  const forInstructor =
    (handle: (row: ClassRow, request: Request, response: Response) => Promise<void>) =>
    async (request: Request, response: Response): Promise<void> => {
      const found = await access.authenticate(request, response)
      if (found === null) return
      if (found.requester.role !== 'instructor')
        return sendError(response, JOIN_ERROR_CODES.badSecret, { code: 'instructor-only' })
      if (!(await requests.consume(found.row.classId)))
        return sendError(response, JOIN_ERROR_CODES.tooMany, { code: 'too-many-requests' })
      await handle(found.row, request, response)
    }

  router.get(
    PATH,
    forInstructor(async (row, _request, response) => {
      response.json(await store.listLessons(row.classId))
    }),
  )

  router.post(
    PATH,
    text,
    forInstructor(async (row, request, response) => {
      const parsed = parseSessionPlan(String(request.body))
      if (!parsed.ok || parsed.plan.title === undefined) return sendError(response, 400, { code: 'unreadable-request' })
      const lesson = { title: parsed.plan.title, body: JSON.stringify(parsed.plan) }
      if (await store.guardedByKey(row).saveLesson(row.classId, lesson, SAVED_LESSONS_MAX)) response.status(204).end()
      else sendError(response, 409, { code: 'too-many-lessons', max: SAVED_LESSONS_MAX })
    }),
  )

  router.delete(
    PATH,
    forInstructor(async (row, { query: { title } }, response) => {
      if (typeof title !== 'string') return sendError(response, 400, { code: 'unreadable-request' })
      await store.guardedByKey(row).removeLesson(row.classId, title)
      response.status(204).end()
    }),
  )
}
