// The fields of the instructor's own slides and questions, each beside its preview.

import { useState } from 'preact/hooks'
import type { QuestionCue } from '#shared/classroom/session/plan.ts'
import { SLIDE_MARKDOWN_LENGTH_MAX, SLIDE_TITLE_LENGTH_MAX } from '#shared/classroom/session/slides.ts'
import type { TextSlide } from '#shared/classroom/session/slides.ts'
import { QUESTION_LENGTH_MAX } from '#shared/wire/question.ts'
import { VoteResult } from '../../../../components/class/vote-result.tsx'
import { SlideBox } from '../../../../components/slides/slide.tsx'
import { FittedTextSlide } from '../../../../components/slides/text-slide.tsx'
import { texts as controlTexts } from '#text/lesson-controls'
import { texts } from '#text/session'
import { CorrectAnswerField } from '../../lesson/poll/correct-answer-field.tsx'
import { OptionsField } from '../../lesson/poll/options-field.tsx'
import { withoutEmptyOptions } from './edits.ts'
import { TextField } from './fields.tsx'

const t = texts.edit

/** Below this scale, text is under 22 px on a projector that is 1,280 px wide. */
const READABLE_SCALE_MIN = 0.6

export function SlideFields({ slide, onChange }: { slide: TextSlide; onChange(slide: TextSlide): void }) {
  const [scale, setScale] = useState(1)
  // The field has no `maxLength`, which would silently drop the end of a pasted text.
  const isTooLong = slide.markdown.length > SLIDE_MARKDOWN_LENGTH_MAX
  return (
    <div class="plan-material">
      <div class="plan-step">
        <TextField
          label={t.slideTitle}
          value={slide.title}
          max={SLIDE_TITLE_LENGTH_MAX}
          onChange={title => onChange({ ...slide, title })}
        />
        <label>
          <span>{t.markdown}</span>
          <textarea
            class="field"
            rows={10}
            value={slide.markdown}
            placeholder={t.markdownExample}
            onInput={event => onChange({ ...slide, markdown: event.currentTarget.value })}
          />
        </label>
        <small class="quiet">{t.markdownRules}</small>
      </div>
      <div class="plan-step">
        <small class="quiet">{t.preview}</small>
        <SlideBox>
          <FittedTextSlide
            slide={{ ...slide, markdown: slide.markdown.slice(0, SLIDE_MARKDOWN_LENGTH_MAX) }}
            onFit={setScale}
          />
        </SlideBox>
        <b role="status">
          {isTooLong ? t.slideTooLong({ max: SLIDE_MARKDOWN_LENGTH_MAX }) : scale < READABLE_SCALE_MIN && t.smallText}
        </b>
      </div>
    </div>
  )
}

export function QuestionFields({
  question,
  onChange,
}: {
  question: QuestionCue
  onChange(question: QuestionCue): void
}) {
  const { right, ...withoutAnswer } = question
  const asked = withoutEmptyOptions(question)
  return (
    <div class="plan-material">
      <div class="plan-step">
        <TextField
          label={controlTexts.poll.question}
          value={question.text}
          max={QUESTION_LENGTH_MAX}
          onChange={text => onChange({ ...question, text })}
        />
        <OptionsField options={question.options} onChange={options => onChange({ ...question, options })} />
        <CorrectAnswerField
          options={question.options}
          answer={right ?? { option: null, why: '' }}
          onChange={({ option, why }) =>
            onChange(option === null ? withoutAnswer : { ...question, right: { option, why } })
          }
        />
      </div>
      <div class="plan-step">
        <small class="quiet">{t.answerPreview}</small>
        <div class="plan-question" data-theme="light">
          <h4>{asked.text || texts.cues.question}</h4>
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
      </div>
    </div>
  )
}
