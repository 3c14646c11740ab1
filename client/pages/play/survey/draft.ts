import { DO_NOT_KNOW, SURVEY_QUESTIONS } from '#shared/lesson/survey/questions.ts'
import { keepInTab, keptInTab } from '../../../link/storage/tab.ts'

/** Answers that are not sent yet. They outlive a round and a reload, in this tab alone: the server has no draft. */

/** For a browser that keeps nothing. */
let inMemory: string | null = null

/** Keeps the options chosen so far, a figure each, in place of any other draft; none: forgets them. */
export function keepDraft(occasion: string, choices: readonly number[]): void {
  inMemory = choices.length === 0 ? null : `${occasion} ${choices.join('')}`
  keepInTab('survey-draft', inMemory)
}

/** None where the draft is of another occasion, or cannot be read. */
export function keptDraft(occasion: string): number[] {
  const kept = inMemory ?? keptInTab('survey-draft') ?? ''
  const choices = kept.startsWith(`${occasion} `) ? Array.from(kept.slice(occasion.length + 1), Number) : []
  return choices.length <= SURVEY_QUESTIONS.length && choices.every(option => option <= DO_NOT_KNOW) ? choices : []
}
