import type { MissionName, Stop } from '#shared/missions/meta.ts'
import { courseStops } from '#shared/missions/registry.ts'
import { language } from '../texts/language.ts'

/** The course's entries, for pages that list the missions without loading them. */
export { courseStops }

export const findCourseEntry = (id: string): Stop | undefined => courseStops.find(stop => stop.id === id)

/** Returns a course entry's name and question in the page's language. */
export const getCourseEntryText = (stop: Stop): MissionName => stop[language]
