import { answers as english } from '#shared/lesson/questions/answers-en.ts'
import { language } from '../../../../texts/language.ts'

/** Correct answers to the missions' questions, in the page's language. Only the instructor view may import them. */
export const missionAnswers =
  language === 'en' ? english : (await import('#shared/lesson/questions/answers-es.ts')).answers
