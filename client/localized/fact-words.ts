import * as english from '#shared/describe/facts.ts'
import type { Telling } from '#shared/describe/facts.ts'
import { language } from '../texts/language.ts'

/** Functions that describe facts in the page's language. */
export const { describeFact, describeViolation, faultTitle }: Telling =
  language === 'en' ? english : await import('#shared/describe/facts-es.ts')
