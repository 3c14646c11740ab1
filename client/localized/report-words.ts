import { reportWords as english } from '#shared/report/words.ts'
import type { ReportWords } from '#shared/report/words.ts'
import { language } from '../texts/language.ts'

/** The labels of a report's metrics, in the page's language. */
export const reportWords: ReportWords =
  language === 'en' ? english : (await import('#shared/report/words-es.ts')).reportWords
