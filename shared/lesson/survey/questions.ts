/**
 * The form of the questions before and after a course. This file and the words go to students' pages; what is right
 * stands in `key.ts`, which does not.
 */

/** In the order in which they are asked. Sums are stored by these places: a new question goes to the end. */
export const SURVEY_QUESTIONS = ['silence', 'cap', 'copies', 'lamport', 'stamps', 'payment', 'lock', 'tail'] as const
export type SurveyQuestion = (typeof SURVEY_QUESTIONS)[number]

/** One thing for each of a question's four options. */
export type Four<T> = readonly [T, T, T, T]

/** The option behind the four of each question: "I do not know". */
export const DO_NOT_KNOW = 4

/** Sums of fewer students are shown to nobody: they would tell too much of each. */
export const SURVEY_STUDENTS_MIN = 5

/** What is asked, in one language. */
export type SurveyWords = { readonly [Id in SurveyQuestion]: { ask: string; options: Four<string> } }

/**
 * The options of a question in any order, each as likely, with "I do not know" last. `random` gives numbers from 0 up
 * to 1, without 1.
 */
export function shuffledOptions(random: () => number): number[] {
  const order: number[] = []
  for (let option = 0; option < DO_NOT_KNOW; option++) order.splice(Math.floor(random() * (option + 1)), 0, option)
  return [...order, DO_NOT_KNOW]
}
