import { english } from '#shared/describe/results.ts'
import type { ResultText } from '#shared/describe/results.ts'
import { language } from '../texts/language.ts'

/** The wording of a round's result, in the page's language. */
export const resultText: ResultText =
  language === 'en' ? english : (await import('#shared/describe/results-es.ts')).spanish
