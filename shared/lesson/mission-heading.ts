import { texts } from '#text/missions/names'

interface MissionHeading {
  /** The standard name of its subject, in one to three words. */
  name: string
  /** The mission's title. */
  question: string
}

const headings = new Map<string, MissionHeading>(Object.entries(texts))

/** Returns a mission's name and question without loading it. Both are `fallback` if the course has no such mission. */
export const missionHeading = (id: string, fallback = id): MissionHeading =>
  headings.get(id) ?? { name: fallback, question: fallback }
