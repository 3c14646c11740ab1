import { plannedMinutes } from '#shared/lesson/sessions/clock.ts'
import { presetPlans } from '#shared/lesson/sessions/presets.ts'
import type { CourseEntry } from '#shared/missions/meta.ts'

export const COURSES = ['hour', 'weeks', 'term'] as const
export type Course = (typeof COURSES)[number]

/** Each course is a prefix of the next. `weeks` is three weeks of three classes. */
const CLASSES_MAX: Record<Course, number> = { hour: 1, weeks: 9, term: Infinity }

/** The chosen course and the ids of the missions played so far. */
export interface CourseProgress {
  course: Course
  played: ReadonlySet<string>
}

export const stopsInCourse = (stops: readonly CourseEntry[], course: Course): CourseEntry[] =>
  stops.filter(stop => stop.classNumber <= CLASSES_MAX[course])

/** Returns the course's first unplayed stop, or null if all were played. */
export const nextStop = (stops: readonly CourseEntry[], { course, played }: CourseProgress): CourseEntry | null =>
  stopsInCourse(stops, course).find(stop => !played.has(stop.id)) ?? null

/** Returns the duration of a stop's session plan. */
export const classMinutes = (stop: CourseEntry): number => plannedMinutes(presetPlans[stop.plan])
