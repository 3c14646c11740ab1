// The lessons that are saved with the class on this page.

import { signal } from '@preact/signals'
import { useLayoutEffect } from 'preact/hooks'
import { TITLE_LENGTH_MAX } from '#shared/classroom/limits.ts'
import type { LessonPlan } from '#shared/classroom/lesson/plan.ts'
import { sameJson } from '#shared/util/json.ts'
import type { ClassAccess, ApiResult } from '../../../api/http.ts'
import { deleteLesson, fetchLessons, postLesson } from '../../../api/lessons.ts'
import { findBrowserLessons, markImported, parseLessonPlans } from '../../../storage/lesson-import.ts'
import { texts } from '#text/lesson-plans'
import type { InstructorSession } from '../state/session.ts'
import { planName } from './names.ts'

/** Newest first. */
export const savedLessons = signal<readonly LessonPlan[]>([])
/** Why `savedLessons` may be incomplete, or null. */
export const savedLessonsError = signal<string | null>(null)

/** The class that the signals describe. A page can change its class while a request is under way. */
let currentCode = ''
let lastOperation: Promise<unknown> = Promise.resolve()

/**
 * Runs `operation` after the earlier ones, on the server's current list, which another page may have changed. It must
 * apply its changes to that list, which then becomes `savedLessons`.
 */
function withLessons<T>(
  { code, access }: InstructorSession,
  operation: (access: ClassAccess, lessons: LessonPlan[]) => Promise<ApiResult<T>>,
): Promise<ApiResult<T>> {
  const pending = lastOperation.then(async () => {
    const fetched = await fetchLessons(access)
    if (!fetched.ok) return fetched
    const lessons = parseLessonPlans(fetched.value)
    const result = await operation(access, lessons)
    if (code === currentCode) savedLessons.value = lessons
    return result
  })
  lastOperation = pending
  return pending
}

function dropTitle(lessons: LessonPlan[], title: string): void {
  const index = lessons.findIndex(lesson => lesson.title === title)
  if (index >= 0) lessons.splice(index, 1)
}

async function add(
  access: ClassAccess,
  lessons: LessonPlan[],
  plan: LessonPlan,
  base = plan,
): Promise<ApiResult<LessonPlan>> {
  const wanted = planName(plan).slice(0, TITLE_LENGTH_MAX)
  const isTaken = (title: string): boolean =>
    lessons.some(saved => saved.title === title && !sameJson(saved, base) && !sameJson(saved, { ...plan, title }))
  let title = wanted
  for (let n = 2; isTaken(title); n++) title = `${wanted.slice(0, TITLE_LENGTH_MAX - ` ${n}`.length)} ${n}`
  const titled = { ...plan, title }
  const result = await postLesson(access, titled)
  if (!result.ok) return result
  dropTitle(lessons, title)
  lessons.unshift(titled)
  return { ok: true, value: titled }
}

/**
 * Saves a lesson, and resolves to it as it was saved. It may replace `base`, from which it was edited. If any other
 * lesson has its title, it gets a number.
 */
export const saveLesson = (session: InstructorSession, plan: LessonPlan, base = plan): Promise<ApiResult<LessonPlan>> =>
  withLessons(session, (access, lessons) => add(access, lessons, plan, base))

export const removeLesson = (session: InstructorSession, plan: LessonPlan): Promise<ApiResult<null>> =>
  withLessons(session, async (access, lessons) => {
    const result = await deleteLesson(access, planName(plan))
    if (result.ok) dropTitle(lessons, planName(plan))
    return result
  })

async function importFromBrowser(access: ClassAccess, lessons: LessonPlan[]): Promise<ApiResult<null>> {
  for (const plan of findBrowserLessons(access.code)) {
    const result = await add(access, lessons, plan)
    if (!result.ok)
      return { ...result, reason: texts.choose.notImported({ title: planName(plan), why: result.reason }) }
    markImported(access.code, plan)
  }
  return { ok: true, value: null }
}

/** Loads a class's lessons into `savedLessons`, for a page that does not follow them with `useSavedLessons`. */
export function refreshLessons(session: InstructorSession): Promise<ApiResult<null>> {
  currentCode = session.code
  return withLessons(session, () => Promise.resolve({ ok: true, value: null }))
}

/** Loads `savedLessons`, also after a reconnection, and adds those that version 1.1 saved in this browser. */
export function useSavedLessons(session: InstructorSession): void {
  const isLost = session.link.state.value === 'lost'
  useLayoutEffect(() => {
    if (currentCode !== session.code) savedLessons.value = []
    currentCode = session.code
    if (isLost) return
    void withLessons(session, importFromBrowser).then(result => {
      savedLessonsError.value = result.ok ? null : result.reason
    })
  }, [session, isLost])
}
