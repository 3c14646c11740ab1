import * as english from '#shared/describe/refusals.ts'
import type { RefusalDescriber } from '#shared/describe/refusals.ts'
import { language } from '../texts/language.ts'

/** Functions that describe why an action or fault was refused, in the page's language. */
export const { describeRefusal, describeFaultRefusal }: RefusalDescriber =
  language === 'en' ? english : await import('#shared/describe/refusals-es.ts')
