import { notesIn } from '#shared/lesson/markup/notes.ts'
import type { QuestionView } from '#shared/wire/question.ts'
import { useLoaded } from '../../../../components/hooks/use-loaded.ts'
import { texts } from '#text/lesson-controls'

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
