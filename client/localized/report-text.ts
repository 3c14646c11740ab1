import { reportText as english } from '#shared/report/text.ts'
import type { ReportText } from '#shared/report/text.ts'
import { language } from '../texts/language.ts'

/** The labels of a report's metrics, in the page's language. */
export const reportText: ReportText =
  language === 'en' ? english : (await import('#shared/report/text-es.ts')).reportText
