import { language } from './language.ts'
import type { Translation } from './language.ts'

/** Text for links to concept cards, on pages that do not load the cards. */
export const english = {
  glossary: 'Glossary',
  cards: (count: number): string => (count === 1 ? 'Concept card:' : 'Concept cards:'),
}

export const texts: Translation<typeof english> =
  language === 'en' ? english : (await import('./es/card-links.ts')).texts
