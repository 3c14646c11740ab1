import { faults as inEnglish } from '#shared/faults/index.ts'
import type { FaultRegistry } from '#shared/sim/model/fault.ts'
import { language } from '../texts/language.ts'

/** The fault registry in the page's language. */
export const faults: FaultRegistry =
  language === 'en' ? inEnglish : (await import('#shared/faults/spanish.ts')).spanishFaults
