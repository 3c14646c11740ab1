import { DO_NOT_KNOW, SURVEY_QUESTIONS } from '#shared/lesson/survey/questions.ts'
import { setTabItem, getTabItem } from '../../../link/storage/tab.ts'

/** Unsent answers are stored only in this tab, not on the server. They survive a round and a reload. */

/** Fallback for when browser storage is unavailable. */
let draftInMemory: string | null = null

/** Stores the chosen options, one digit each, replacing any other draft. An empty list clears the draft. */
export function saveDraft(occasion: string, choices: readonly number[]): void {
  draftInMemory = choices.length === 0 ? null : `${occasion} ${choices.join('')}`
  setTabItem('survey-draft', draftInMemory)
}

/** Returns an empty list if the draft is malformed or belongs to another occasion. */
export function loadDraft(occasion: string): number[] {
  const stored = draftInMemory ?? getTabItem('survey-draft') ?? ''
  const choices = stored.startsWith(`${occasion} `) ? Array.from(stored.slice(occasion.length + 1), Number) : []
  return choices.length <= SURVEY_QUESTIONS.length && choices.every(option => option <= DO_NOT_KNOW) ? choices : []
}
