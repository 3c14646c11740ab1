import type { PlaceWords, Stop } from '#shared/missions/place.ts'
import { stops } from '#shared/missions/registry.ts'
import { language } from '../texts/language.ts'

/** The course's entries, for pages that list the missions without loading them. */
export { stops }

export const stopOf = (id: string): Stop | undefined => stops.find(stop => stop.id === id)

/** Returns a course entry's name and question in the page's language. */
export const getCourseEntryText = (stop: Stop): PlaceWords => stop[language]
