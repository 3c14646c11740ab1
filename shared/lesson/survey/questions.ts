/**
 * The structure of the pre- and post-course survey. Student pages load this module and the text, but never
 * `answer-key.ts`.
 */

/** In presentation order. Counts are stored by index, so new questions must be appended. */
export const SURVEY_QUESTIONS = ['silence', 'cap', 'copies', 'lamport', 'stamps', 'payment', 'lock', 'tail'] as const
export type SurveyQuestion = (typeof SURVEY_QUESTIONS)[number]

/** One value for each of a question's four options. */
export type PerOption<T> = readonly [T, T, T, T]

/** The index of the fifth option, "I do not know". */
export const DO_NOT_KNOW = 4

/** Results with fewer respondents are never shown, because they would reveal too much about each. */
export const SURVEY_STUDENTS_MIN = 5

/** Returns a uniformly random order of the options, with "I do not know" last. `random` returns numbers in [0, 1). */
export function shuffledOptions(random: () => number): number[] {
  const order: number[] = []
  for (let option = 0; option < DO_NOT_KNOW; option++) order.splice(Math.floor(random() * (option + 1)), 0, option)
  return [...order, DO_NOT_KNOW]
}
