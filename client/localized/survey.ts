import { surveyText as english } from '#shared/lesson/survey/text/en.ts'
import { language } from '../texts/language.ts'

/** The text of the pre- and post-course survey, in the page's language. */
export const surveyText = language === 'en' ? english : (await import('#shared/lesson/survey/text/es.ts')).surveyText
