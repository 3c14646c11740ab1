import { reportWords as english } from '#shared/report/words.ts'
import type { ReportWords } from '#shared/report/words.ts'
import { language } from '../texts/language.ts'

/** What the figures of a report are called, in the page's language. */
export const reportWords: ReportWords =
  language === 'en' ? english : (await import('#shared/report/words-es.ts')).reportWords
