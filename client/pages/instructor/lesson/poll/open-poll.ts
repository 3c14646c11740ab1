import { signal } from '@preact/signals'
import type { InstructorSession } from '../../state/session.ts'

/** Text of the question that the poll form opens with, or '' for the first preset. */
export const initialQuestion = signal('')

/** Opens the poll dialog outside a round, with `question` in its form. */
export function openPoll(session: InstructorSession, question = ''): void {
  initialQuestion.value = question
  session.sheet.value = 'ask'
}
