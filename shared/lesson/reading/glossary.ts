import type { CardId } from '../cards/ids.ts'
import { cardPlaces, cardsOfTerm } from '../cards/registry.ts'

type Language = 'en' | 'es'

/** A definition and the ids of the missions that use it. The lesson's own definition has no missions. */
interface Meaning {
  text: string
  missions: readonly string[]
}

export interface GlossaryEntry {
  term: string
  /** The lesson's definition comes first. A term may have a narrower meaning in each mission. */
  meanings: readonly Meaning[]
  cards: readonly CardId[]
}

/** Merges the terms of the lesson and of the missions into one alphabetical glossary. */
export function glossaryOf(
  ofLesson: readonly { term: string; meaning: string }[],
  ofMissions: { readonly [mission: string]: { readonly [term: string]: string } },
  language: Language,
): GlossaryEntry[] {
  const all = [
    ...ofLesson.map(({ term, meaning }) => ({ term, text: meaning, missions: [] })),
    ...Object.entries(ofMissions).flatMap(([mission, glossary]) =>
      Object.entries(glossary).map(([term, text]) => ({ term, text, missions: [mission] })),
    ),
  ]
  return [...new Set(all.map(({ term }) => term))]
    .toSorted((one, other) => one.localeCompare(other, language))
    .map(term => {
      const termDefinitions = all.filter(one => one.term === term)
      const meanings = [...new Set(termDefinitions.map(({ text }) => text))].map(text => ({
        text,
        missions: termDefinitions.flatMap(one => (one.text === text ? one.missions : [])),
      }))
      return { term, meanings, cards: cardsOfTerm(term, language) }
    })
}

/** Removes accents, case and hyphens. */
const plain = (text: string): string =>
  text.normalize('NFD').replaceAll(/\p{M}/gu, '').replaceAll('-', ' ').toLowerCase().trim()

/**
 * Returns exact matches, then terms that contain the query, then terms whose definition does. If there are none,
 * returns the terms of cards whose title contains it. An empty query matches everything.
 */
export function lookUp(glossary: readonly GlossaryEntry[], typed: string, language: Language): GlossaryEntry[] {
  const query = plain(typed)
  const holds = (text: string): boolean => plain(text).includes(query)
  const found = new Set([
    ...glossary.filter(({ term }) => plain(term) === query),
    ...glossary.filter(({ term }) => holds(term)),
    ...glossary.filter(({ meanings }) => meanings.some(({ text }) => holds(text))),
  ])
  return found.size > 0
    ? [...found]
    : glossary.filter(({ cards }) => cards.some(id => holds(cardPlaces[id][language].title)))
}
