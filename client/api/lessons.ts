// Requests for the lessons that are saved with a class. They need an instructor's key.

import type { LessonPlan } from '#shared/classroom/lesson/plan.ts'
import { lessonsFileOf } from '#shared/lesson/plans/lessons-file.ts'
import { fetchClassJson } from './http.ts'
import type { ClassAccess, ApiResult } from './http.ts'

/** Fetches the lessons, newest first, each as the text of a lesson file. */
export const fetchLessons = (access: ClassAccess): Promise<ApiResult<string[]>> => fetchClassJson(access, '/lessons')

/** Saves a lesson in place of any with the same title. */
export const postLesson = (access: ClassAccess, plan: LessonPlan): Promise<ApiResult<null>> =>
  fetchClassJson(access, '/lessons', { method: 'POST', body: plan })

/** A full class of lessons has 3 MB. */
const IMPORT_TIMEOUT_MS = 60_000

/** Saves all of some lessons or none, like `postLesson`. They are then listed first, in their order. */
export const postLessons = (access: ClassAccess, plans: readonly LessonPlan[]): Promise<ApiResult<null>> =>
  fetchClassJson(access, '/lessons/import', {
    method: 'POST',
    body: lessonsFileOf(plans),
    timeoutMs: IMPORT_TIMEOUT_MS,
  })

export const deleteLesson = (access: ClassAccess, title: string): Promise<ApiResult<null>> =>
  fetchClassJson(access, `/lessons?${new URLSearchParams({ title })}`, { method: 'DELETE' })
