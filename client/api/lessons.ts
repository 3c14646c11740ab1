// Requests for the lessons that are saved with a class. They need an instructor's key.

import type { LessonPlan } from '#shared/classroom/lesson/plan.ts'
import { fetchClassJson } from './http.ts'
import type { ClassAccess, ApiResult } from './http.ts'

/** Fetches the lessons, newest first, each as the text of a lesson file. */
export const fetchLessons = (access: ClassAccess): Promise<ApiResult<string[]>> => fetchClassJson(access, '/lessons')

/** Saves a lesson in place of any with the same title. */
export const postLesson = (access: ClassAccess, plan: LessonPlan): Promise<ApiResult<null>> =>
  fetchClassJson(access, '/lessons', { method: 'POST', body: plan })

export const deleteLesson = (access: ClassAccess, title: string): Promise<ApiResult<null>> =>
  fetchClassJson(access, `/lessons?${new URLSearchParams({ title })}`, { method: 'DELETE' })
