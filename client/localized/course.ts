import type { PlaceWords, Stop } from '#shared/missions/place.ts'
import { stops } from '#shared/missions/registry.ts'
import { language } from '../texts/language.ts'

/** The stops of the course, for pages that choose among the missions without loading them. */
export { stops }

export const stopOf = (id: string): Stop | undefined => stops.find(stop => stop.id === id)

/** What a stop is called in the page's language. */
export const wordsOf = (stop: Stop): PlaceWords => stop[language]
