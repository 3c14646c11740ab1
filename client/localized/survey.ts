import { words as english } from '#shared/lesson/survey/words/en.ts'
import { language } from '../texts/language.ts'

/** The questions before and after a course, in the page's language. */
export const surveyWords = language === 'en' ? english : (await import('#shared/lesson/survey/words/es.ts')).words
