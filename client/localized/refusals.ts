import type { Refusal } from '#shared/sim/model/refusals.ts'
import * as english from '#shared/describe/refusals.ts'
import type { RefusalDescriber } from '#shared/describe/refusals.ts'
import { language } from '../texts/language.ts'

/** Functions that describe why an action or fault was refused, in the page's language. */
export const { describeRefusal, describeFaultRefusal }: RefusalDescriber =
  language === 'en' ? english : await import('#shared/describe/refusals-es.ts')

/** Formats the reason why a request failed. A string is an error that the connection has already localised. */
export const describeRequestFailure = (reason: string | Refusal): string =>
  typeof reason === 'string' ? reason : describeRefusal(reason, null)
