import { signal } from '@preact/signals'
import type { ReadyQuestion } from '../../../../../shared/lesson/asking/mission-questions.ts'
import type { Session } from '../../state/session.ts'

/** The question that the form opens with, by its text; '' for the first at hand. */
export const picked = signal('')

/** Puts a question to the class at once, and opens the vote for the instructor. A refusal is said on the page. */
export async function askClass(session: Session, question: ReadyQuestion): Promise<void> {
  if (await session.command({ kind: 'ask', ...question })) session.sheet.value = 'ask'
}
