// The file in which all lessons of a class go to another class.

import { SAVED_LESSONS_MAX } from '../../classroom/lesson/plan.ts'
import type { LessonPlan } from '../../classroom/lesson/plan.ts'
import { TITLE_LENGTH_MAX } from '../../classroom/limits.ts'
import { LESSON_TEXT_MAX, parseJson, validateLesson } from './plan-file.ts'
import type { LessonPlanError } from './plan-file.ts'
import { withoutMoments } from './without-moments.ts'

const LESSONS_FORMAT = 'netsplit-lessons/1'

/** Maximum size of a file: enough for the most lessons of the largest size. */
export const LESSONS_FILE_BYTES_MAX = SAVED_LESSONS_MAX * LESSON_TEXT_MAX

export type LessonsFileError =
  | LessonPlanError
  | { code: 'no-lessons' | 'too-many-lessons' }
  /** `number` counts from 1. */
  | { code: 'bad-lesson'; number: number; title: string | null; error: LessonPlanError }

export type LessonsParseResult = { ok: true; plans: LessonPlan[] } | { ok: false; error: LessonsFileError }

/** Returns the content of the file. It is meant for others, and so has no moments. */
export const lessonsFileOf = (plans: readonly LessonPlan[]) => ({
  format: LESSONS_FORMAT,
  lessons: plans.map(withoutMoments),
})

const fieldOf = (value: unknown, name: string): unknown => Reflect.get(Object(value), name)

/** Parses such a file, or that of a single lesson. Returns all of its lessons in order, or the first error. */
export function parseLessonsFile(text: string): LessonsParseResult {
  const json = parseJson(text)
  if (!json.ok) return json
  if (fieldOf(json.value, 'format') !== LESSONS_FORMAT) {
    const single = validateLesson(json.value)
    return single.ok ? { ok: true, plans: [single.plan] } : single
  }
  const lessons = fieldOf(json.value, 'lessons')
  if (!Array.isArray(lessons) || lessons.length === 0) return { ok: false, error: { code: 'no-lessons' } }
  if (lessons.length > SAVED_LESSONS_MAX) return { ok: false, error: { code: 'too-many-lessons' } }
  const plans: LessonPlan[] = []
  for (const [index, lesson] of lessons.entries()) {
    const parsed = validateLesson(lesson)
    if (!parsed.ok) {
      const given = fieldOf(lesson, 'title')
      const title = typeof given === 'string' && given !== '' ? given.slice(0, TITLE_LENGTH_MAX) : null
      return { ok: false, error: { code: 'bad-lesson', number: index + 1, title, error: parsed.error } }
    }
    plans.push(parsed.plan)
  }
  return { ok: true, plans }
}
