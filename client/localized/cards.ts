import type { CardText } from '#shared/lesson/cards/card.ts'
import type { Deck } from '#shared/lesson/cards/deck/pictures.ts'
import type { CardId } from '#shared/lesson/cards/ids.ts'
import { cardRegistry } from '#shared/lesson/cards/registry.ts'
import { language } from '../texts/language.ts'

/** The text of all concept cards in the page's language. Student pages load this module with `import()`. */
export const cardTexts: Deck =
  language === 'en'
    ? (await import('#shared/lesson/cards/deck/en.ts')).english
    : (await import('#shared/lesson/cards/deck/es.ts')).spanish

/** A concept card with its text. */
export interface LocalizedCard extends CardText {
  id: CardId
  title: string
  minutes: number
}

export const getCard = (id: CardId): LocalizedCard => ({
  ...cardTexts[id],
  id,
  title: cardRegistry[id][language].title,
  minutes: cardRegistry[id].minutes,
})
