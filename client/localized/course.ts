import { loadCourse } from '../../shared/scenarios/course.ts'
import type { Stop } from '../../shared/scenarios/course.ts'
import type { PlaceWords } from '../../shared/scenarios/place.ts'
import { language } from '../texts/language.ts'

/** All missions as stops of the course, for pages that choose among them. */
export const stops: readonly Stop[] = await loadCourse()

export const stopOf = (id: string): Stop | undefined => stops.find(stop => stop.id === id)

/** What a stop is called in the page's language. */
export const wordsOf = (stop: Stop): PlaceWords => stop[language]
