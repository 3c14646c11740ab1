import type { MissionHeading, CourseEntry } from '#shared/missions/meta.ts'
import { courseEntries } from '#shared/missions/registry.ts'
import { language } from '../texts/language.ts'

/** The course's entries, for pages that list the missions without loading them. */
export { courseEntries }

export const findCourseEntry = (id: string): CourseEntry | undefined => courseEntries.find(entry => entry.id === id)

/** Returns a course entry's name and question in the page's language. */
export const getCourseEntryText = (entry: CourseEntry): MissionHeading => entry[language]
