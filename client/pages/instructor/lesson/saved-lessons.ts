// The lessons that are saved with the class on this page.

import { signal } from '@preact/signals'
import { useLayoutEffect, useState } from 'preact/hooks'
import { SAVED_LESSONS_MAX } from '#shared/classroom/lesson/plan.ts'
import type { LessonPlan } from '#shared/classroom/lesson/plan.ts'
import { sameJson } from '#shared/util/json.ts'
import type { ClassAccess, ApiResult } from '../../../api/http.ts'
import { deleteLesson, fetchLessons, postLesson, postLessons } from '../../../api/lessons.ts'
import { useWindowEvent } from '../../../components/hooks/use-window-event.ts'
import { findFreeTitle, planImport } from '../../../model/lesson-titles.ts'
import type { LessonImport } from '../../../model/lesson-titles.ts'
import { findBrowserLessons, markImported, parseLessonPlans } from '../../../storage/lesson-import.ts'
import { texts as fileTexts } from '#text/lesson-files'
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

const hasDefaultTitle = ({ title = '' }: LessonPlan): boolean => title.replace(/ \d+$/, '') === texts.titles.own

async function add(
  access: ClassAccess,
  lessons: LessonPlan[],
  plan: LessonPlan,
  base = plan,
): Promise<ApiResult<LessonPlan>> {
  const title = findFreeTitle(
    lessons,
    planName(plan),
    saved => sameJson(saved, base) || sameJson(saved, { ...plan, title: saved.title }),
  )
  const titled = { ...plan, title }
  const result = await postLesson(access, titled)
  if (!result.ok) return result
  dropTitle(lessons, title)
  lessons.unshift(titled)
  // A new title makes a copy. But a lesson that merely gets its first real title would leave an unfinished twin.
  const unnamed = lessons.find(saved => saved !== titled && sameJson(saved, base) && hasDefaultTitle(saved))
  if (unnamed !== undefined && (await deleteLesson(access, planName(unnamed))).ok) dropTitle(lessons, planName(unnamed))
  return { ok: true, value: titled }
}

/**
 * Saves a lesson, and resolves to it as it was saved. It may replace `base`, from which it was edited. If any other
 * lesson has its title, it gets a number.
 */
export const saveLesson = (session: InstructorSession, plan: LessonPlan, base = plan): Promise<ApiResult<LessonPlan>> =>
  withLessons(session, (access, lessons) => add(access, lessons, plan, base))

/** Saves those of some lessons that the class lacks, all or none. No lesson is replaced. */
export const addLessons = (
  session: InstructorSession,
  plans: readonly LessonPlan[],
): Promise<ApiResult<LessonImport>> =>
  withLessons(session, async (access, lessons) => {
    const planned = planImport(
      lessons,
      plans.map(plan => ({ ...plan, title: planName(plan) })),
    )
    const total = lessons.length + planned.added.length
    if (total > SAVED_LESSONS_MAX) {
      const reason = fileTexts.noRoom({ max: SAVED_LESSONS_MAX, total, excess: total - SAVED_LESSONS_MAX })
      return { ok: false, reason, isNotFound: false }
    }
    const result = planned.added.length === 0 ? null : await postLessons(access, planned.added)
    if (result?.ok === false) return result
    lessons.unshift(...planned.added)
    return { ok: true, value: planned }
  })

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

/**
 * Loads `savedLessons`, also after a reconnection and whenever the instructor returns from another tab, which may have
 * saved one. Adds those that version 1.1 saved in this browser. Returns whether the first attempt is over.
 */
export function useSavedLessons(session: InstructorSession): boolean {
  const isLost = session.link.state.value === 'lost'
  const [hasLoaded, setHasLoaded] = useState(false)
  const load = (): void =>
    void withLessons(session, importFromBrowser).then(result => {
      savedLessonsError.value = result.ok ? null : result.reason
      setHasLoaded(true)
    })
  useLayoutEffect(() => {
    if (currentCode !== session.code) savedLessons.value = []
    currentCode = session.code
    if (!isLost) load()
  }, [session, isLost])
  useWindowEvent('focus', load)
  return hasLoaded
}
