import type { english } from '#shared/lesson/reading/en.ts'
import { language } from '../texts/language.ts'

/** The text of the reading list and the lesson's glossary, in the page's language. */
export const readingText: typeof english =
  language === 'en'
    ? (await import('#shared/lesson/reading/en.ts')).english
    : (await import('#shared/lesson/reading/es.ts')).spanish
