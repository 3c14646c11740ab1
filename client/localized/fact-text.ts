import * as english from '#shared/describe/facts.ts'
import type { FactDescriber } from '#shared/describe/facts.ts'
import { language } from '../texts/language.ts'

/** Functions that describe facts (the events that the simulation emits) in the page's language. */
export const { describeChain, describeFact, describeViolation, faultTitle }: FactDescriber =
  language === 'en' ? english : await import('#shared/describe/facts-es.ts')
