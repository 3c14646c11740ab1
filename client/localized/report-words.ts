import { reportText as english } from '#shared/report/words.ts'
import type { ReportText } from '#shared/report/words.ts'
import { language } from '../texts/language.ts'

/** The labels of a report's metrics, in the page's language. */
export const reportText: ReportText =
  language === 'en' ? english : (await import('#shared/report/words-es.ts')).reportText
