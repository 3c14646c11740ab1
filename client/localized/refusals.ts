import * as english from '#shared/describe/refusals.ts'
import type { Refusing } from '#shared/describe/refusals.ts'
import { language } from '../texts/language.ts'

/** Why something cannot be done, in the page's language. */
export const { refusalWords, faultRefusalWords }: Refusing =
  language === 'en' ? english : await import('#shared/describe/refusals-es.ts')
