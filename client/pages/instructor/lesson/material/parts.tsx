// What the editors of an instructor's own slides and questions share with the views that present them.

import type { ComponentProps } from 'preact'
import { notesIn, questionWithoutNotes } from '#shared/lesson/markup/notes.ts'
import type { QuestionView } from '#shared/wire/question.ts'
import { useLoaded } from '../../../../components/hooks/use-loaded.ts'
import { texts } from '#text/lesson-controls'
import { scanMarkup } from '#shared/lesson/markup/syntax.ts'
import type { QuestionCue } from '#shared/classroom/lesson/plan.ts'
import './material.css'

/** Shows the notes and comments in an instructor's texts, if they have any. */
export function PrivateNotes({ sources }: { sources: readonly string[] }) {
  const notes = notesIn(sources)
  const hasNotes = notes !== ''
  const renderer = useLoaded(
    () => (hasNotes ? import('../../../../components/slides/markdown.tsx') : undefined),
    [hasNotes],
  )
  if (renderer === null) return null
  return (
    <div role="note">
      <p class="frame-label">{texts.material.notes}</p>
      <renderer.Markdown source={notes} />
    </div>
  )
}

export function QuestionNotes({ question: { text, options, correctAnswer } }: { question: QuestionView }) {
  return <PrivateNotes sources={[text, ...options, correctAnswer?.why ?? '']} />
}

const ROWS_MAX = 10

/** A text area that grows with its lines, and keeps their columns once it holds a code block. */
export function MarkupField({ value, rows, ...props }: ComponentProps<'textarea'> & { value: string; rows: number }) {
  const hasCode = scanMarkup(value).some(({ kind }) => kind === 'code')
  return (
    <textarea
      {...props}
      class={hasCode ? 'field material-code' : 'field'}
      value={value}
      rows={Math.min(ROWS_MAX, Math.max(rows, value.split('\n').length))}
    />
  )
}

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
