import { minutesOf } from '#shared/lesson/sessions/clock.ts'
import { readyPlans } from '#shared/lesson/sessions/ready.ts'
import type { Stop } from '#shared/missions/place.ts'

export const COURSES = ['hour', 'weeks', 'term'] as const
export type Course = (typeof COURSES)[number]

/** Each ready course is the beginning of the next: three weeks have three classes each, and a term has all. */
const classesMax: Record<Course, number> = { hour: 1, weeks: 9, term: Infinity }

/** How far somebody has come: the course that they follow, and the ids of the missions that they have played. */
export interface Progress {
  course: Course
  played: ReadonlySet<string>
}

/** The stops of a ready course, in their order. */
export const stopsIn = (stops: readonly Stop[], course: Course): Stop[] =>
  stops.filter(stop => stop.classNumber <= classesMax[course])

/** The first stop of the course that was not played; null when all were. */
export const nextStop = (stops: readonly Stop[], { course, played }: Progress): Stop | null =>
  stopsIn(stops, course).find(stop => !played.has(stop.id)) ?? null

/** How long the class of a stop takes, by its session plan. */
export const classMinutes = (stop: Stop): number => minutesOf(readyPlans[stop.plan])
