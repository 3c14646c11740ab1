import { createTranslator } from './translate.ts'
import { language } from './language.ts'

/**
 * Translates a sentence from the server, which always uses English, to the page's language. Unknown text, such as what
 * an instructor wrote, is returned unchanged.
 */
export const translateServerText = createTranslator(
  language === 'en' ? {} : (await import('./es/server-messages.ts')).sentences,
)
