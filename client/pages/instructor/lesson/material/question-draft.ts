import type { QuestionCue } from '#shared/classroom/session/plan.ts'
import { questionWithoutNotes } from '#shared/lesson/markup/notes.ts'

export const EMPTY_QUESTION: QuestionCue = { kind: 'question', text: '', options: ['', ''] }

/** Drops the options that were left empty. The right answer follows its option. */
export function withoutEmptyOptions({ right, ...question }: QuestionCue): QuestionCue {
  const options = question.options.filter(option => option.trim() !== '')
  const option = options.indexOf(question.options[right?.option ?? -1] ?? '')
  return { ...question, options, ...(right && option >= 0 && { right: { ...right, option } }) }
}

/** Tests whether the class would see a question and at least two options that differ. */
export function canBeAsked(question: QuestionCue): boolean {
  const { text, options } = questionWithoutNotes(withoutEmptyOptions(question))
  const distinct = new Set(options.map(option => option.trim()))
  return text !== '' && options.length >= 2 && distinct.size === options.length && !distinct.has('')
}
