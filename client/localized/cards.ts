import type { ConceptCardText } from '#shared/lesson/cards/card.ts'
import type { Deck } from '#shared/lesson/cards/deck/pictures.ts'
import type { ConceptCardId } from '#shared/lesson/cards/ids.ts'
import { conceptCardRegistry } from '#shared/lesson/cards/registry.ts'
import { language } from '../texts/language.ts'

/** The text of all concept cards in the page's language. Student pages load this module with `import()`. */
export const conceptCardTexts: Deck =
  language === 'en'
    ? (await import('#shared/lesson/cards/deck/en.ts')).english
    : (await import('#shared/lesson/cards/deck/es.ts')).spanish

/** A concept card with its text. */
export interface LocalizedConceptCard extends ConceptCardText {
  id: ConceptCardId
  title: string
  minutes: number
}

export const getConceptCard = (id: ConceptCardId): LocalizedConceptCard => ({
  ...conceptCardTexts[id],
  id,
  title: conceptCardRegistry[id][language].title,
  minutes: conceptCardRegistry[id].minutes,
})
