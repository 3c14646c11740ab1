import type { QuestionCue } from '#shared/classroom/lesson/plan.ts'
import { textsOf } from '#shared/lesson/markup/notes.ts'
import { OPTION_LENGTH_MAX, OPTIONS_MAX, QUESTION_LENGTH_MAX } from '#shared/wire/question.ts'
import { VoteResult } from '../../../../components/class/vote-result.tsx'
import { Button } from '../../../../components/index.ts'
import { InstructorText } from '../../../../components/slides/instructor-text.tsx'
import { texts } from '#text/lesson-controls'
import { CorrectAnswerField } from '../poll/correct-answer-field.tsx'
import { PrivateNotes, withoutEmptyOptions, MarkupField } from './parts.tsx'
import { UnusableList } from './unusable.tsx'
import './material.css'

const t = texts.poll

interface QuestionEditorProps {
  question: QuestionCue
  /** The nodes of a cluster, which one press makes the options. */
  nodes?: readonly string[]
  onChange(question: QuestionCue): void
}

/** Edits a question beside its preview, whether it is asked at once or prepared in a lesson. */
export function QuestionEditor({ question, nodes = [], onChange }: QuestionEditorProps) {
  const { right, ...withoutAnswer } = question
  const asked = withoutEmptyOptions(question)
  return (
    <div class="material">
      <div>
        <label>
          <span>{t.question}</span>
          <MarkupField
            rows={2}
            value={question.text}
            maxLength={QUESTION_LENGTH_MAX}
            onInput={event => onChange({ ...question, text: event.currentTarget.value })}
          />
        </label>
        <OptionFields question={question} nodes={nodes} onChange={onChange} />
        <CorrectAnswerField
          options={question.options}
          answer={right ?? { option: null, why: '' }}
          onChange={({ option, why }) =>
            onChange(option === null ? withoutAnswer : { ...question, right: { option, why } })
          }
        />
      </div>
      <div>
        <small class="quiet">{texts.material.answerPreview}</small>
        <div class="material-question" data-theme="light">
          <b>
            <InstructorText text={asked.text || t.question} />
          </b>
          <VoteResult
            question={{
              options: asked.options,
              correctAnswer: asked.right ?? null,
              tally: null,
              ownAnswer: null,
              firstVote: null,
            }}
          />
        </div>
        <UnusableList sources={textsOf(asked)} />
        <PrivateNotes sources={textsOf(asked)} />
      </div>
    </div>
  )
}

function OptionFields({ question, nodes, onChange }: Required<QuestionEditorProps>) {
  const { options } = question
  const { right: _right, ...withoutAnswer } = question
  const replaceButton = (label: string, replacements: readonly string[]) => (
    <Button kind="quiet" onClick={() => onChange({ ...withoutAnswer, options: replacements })}>
      {label}
    </Button>
  )
  const isBlank = options.every(option => option === '')
  return (
    <div class="material-options">
      {options.map((option, index) => (
        <input
          key={index}
          class="field"
          value={option}
          aria-label={t.option({ n: index + 1 })}
          placeholder={t.option({ n: index + 1 })}
          maxLength={OPTION_LENGTH_MAX}
          onInput={event => onChange({ ...question, options: options.with(index, event.currentTarget.value) })}
        />
      ))}
      <div class="instructor-row">
        {options.length < OPTIONS_MAX && (
          <Button kind="quiet" icon="plus" onClick={() => onChange({ ...question, options: [...options, ''] })}>
            {t.more}
          </Button>
        )}
        {isBlank && replaceButton(t.yesNo, [t.yes, t.no, t.cannotKnow])}
        {isBlank && nodes.length >= 2 && nodes.length <= OPTIONS_MAX && replaceButton(t.nodes, nodes)}
      </div>
    </div>
  )
}
