import type { CardId } from '../cards/ids.ts'
import { cardPlaces, cardsOfTerm } from '../cards/registry.ts'

type Language = 'en' | 'es'

/** What a term means, and the missions that use it so, by id; none where it is the lesson's own meaning. */
interface Meaning {
  text: string
  missions: readonly string[]
}

export interface GlossaryEntry {
  term: string
  /** The lesson's own first. One word may mean something narrower in each mission. */
  meanings: readonly Meaning[]
  cards: readonly CardId[]
}

/** The terms of the lesson and of the missions (by id) as one glossary, in the alphabet's order. */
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
      const said = all.filter(one => one.term === term)
      const meanings = [...new Set(said.map(({ text }) => text))].map(text => ({
        text,
        missions: said.flatMap(one => (one.text === text ? one.missions : [])),
      }))
      return { term, meanings, cards: cardsOfTerm(term, language) }
    })
}

/** Without accents, capitals and hyphens: as somebody in a hurry types it. */
const plain = (text: string): string =>
  text.normalize('NFD').replaceAll(/\p{M}/gu, '').replaceAll('-', ' ').toLowerCase().trim()

/**
 * The entries that hold what was typed: the term itself, then terms that contain it, then those that have it in a
 * meaning. Where none has, the terms of the cards that have it in their title. All where nothing was typed.
 */
export function lookUp(glossary: readonly GlossaryEntry[], typed: string, language: Language): GlossaryEntry[] {
  const asked = plain(typed)
  const holds = (text: string): boolean => plain(text).includes(asked)
  const found = new Set([
    ...glossary.filter(({ term }) => plain(term) === asked),
    ...glossary.filter(({ term }) => holds(term)),
    ...glossary.filter(({ meanings }) => meanings.some(({ text }) => holds(text))),
  ])
  return found.size > 0
    ? [...found]
    : glossary.filter(({ cards }) => cards.some(id => holds(cardPlaces[id][language].title)))
}
