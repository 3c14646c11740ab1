// The lessons that are saved with a class. They hold notes and right answers, so only its instructors reach them.

import express from 'express'
import type { Express, NextFunction, Request, Response } from 'express'
import { SAVED_LESSONS_MAX, LESSON_BYTES_MAX } from '#shared/classroom/lesson/plan.ts'
import type { LessonPlan } from '#shared/classroom/lesson/plan.ts'
import { parseLessonsFile } from '#shared/lesson/plans/lessons-file.ts'
import { parseLessonPlan } from '#shared/lesson/plans/plan-file.ts'
import { RateLimiter } from '../infra/rate-limiter.ts'
import { tooManyRequestsError } from '../infra/refusal.ts'
import type { ClassRow } from '../store/types.ts'
import { sendError } from './errors.ts'
import type { RouteDependencies } from './recording-access.ts'

const PATH = '/api/classes/:code/lessons'
/** Maximum number of requests for one class in a minute. An import counts once for each lesson. */
const REQUESTS = { points: 2 * SAVED_LESSONS_MAX, windowS: 60 }

/** Registers the routes that list, save, import and delete lessons. A lesson is identified by its title. */
export function lessonRoutes(router: Express, { store, access }: RouteDependencies): void {
  const requests = new RateLimiter(REQUESTS)
  // As text, so that only an instructor's request is parsed.
  const text = express.text({ limit: LESSON_BYTES_MAX, type: 'application/json' })
  // A full class of the largest lessons, and the JSON around them.
  const fileText = express.text({ limit: (SAVED_LESSONS_MAX + 1) * LESSON_BYTES_MAX, type: 'application/json' })

  async function authorize(request: Request, response: Response): Promise<ClassRow> {
    const row = await access.requireInstructor(request, response)
    if (!(await requests.consume(row.classId))) throw tooManyRequestsError()
    return row
  }

  /** Stores all of some lessons or none. The first is then listed first. */
  async function save(row: ClassRow, plans: readonly LessonPlan[] | null, response: Response): Promise<void> {
    const lessons = (plans ?? []).flatMap(plan =>
      plan.title === undefined ? [] : { title: plan.title, body: JSON.stringify(plan) },
    )
    if (lessons.length !== plans?.length) return sendError(response, 400, { code: 'unreadable-request' })
    if (await store.guardedByKey(row).saveLessons(row.classId, lessons.toReversed(), SAVED_LESSONS_MAX))
      response.status(204).end()
    else sendError(response, 409, { code: 'too-many-lessons', max: SAVED_LESSONS_MAX })
  }

  /** Keeps anybody else from sending a large body. */
  async function requireInstructor(request: Request, response: Response, next: NextFunction): Promise<void> {
    await authorize(request, response)
    next()
  }

  router.get(PATH, async (request, response) => {
    const row = await authorize(request, response)
    response.json(await store.listLessons(row.classId))
  })

  router.post(PATH, text, async (request, response) => {
    const row = await authorize(request, response)
    const parsed = parseLessonPlan(String(request.body))
    await save(row, parsed.ok ? [parsed.plan] : null, response)
  })

  router.post(`${PATH}/import`, requireInstructor, fileText, async (request, response) => {
    const row = await access.requireInstructor(request, response)
    const parsed = parseLessonsFile(String(request.body))
    // A refused file may have cost as much as a full one.
    await requests.consume(row.classId, (parsed.ok ? parsed.plans.length : SAVED_LESSONS_MAX) - 1)
    await save(row, parsed.ok ? parsed.plans : null, response)
  })

  router.delete(PATH, async (request, response) => {
    const row = await authorize(request, response)
    const { title } = request.query
    if (typeof title !== 'string') return sendError(response, 400, { code: 'unreadable-request' })
    await store.guardedByKey(row).removeLesson(row.classId, title)
    response.status(204).end()
  })
}
