import { answers as english } from '#shared/lesson/asking/answers-en.ts'
import { language } from '../../../../texts/language.ts'

/** The right answers of the missions' questions, in the page's language. No page but the cockpit may load them. */
export const missionAnswers =
  language === 'en' ? english : (await import('#shared/lesson/asking/answers-es.ts')).answers
