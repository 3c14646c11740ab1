import { EXPLANATION_LENGTH_MAX } from '#shared/wire/question.ts'
import { texts } from '#text/vote'
import { MarkupField } from '../material/markup-field.tsx'

/** The index of the correct option (null if there is none) and its explanation. */
export interface CorrectAnswer {
  option: number | null
  why: string
}

interface CorrectAnswerFieldProps {
  /** Empty options cannot be selected. */
  options: readonly string[]
  answer: CorrectAnswer
  /** `isCommitted` is false while the explanation is still being typed. */
  onChange: (answer: CorrectAnswer, isCommitted: boolean) => void
}

/** Edits which option is correct, and why. */
export function CorrectAnswerField({ options, answer, onChange }: CorrectAnswerFieldProps) {
  return (
    <div class="ask-right">
      <label>
        <span>{texts.right}</span>
        <select
          class="field"
          value={answer.option ?? ''}
          onChange={({ currentTarget: { value } }) =>
            onChange({ ...answer, option: value === '' ? null : Number(value) }, true)
          }
        >
          <option value="">{texts.none}</option>
          {options.map(
            (label, option) =>
              label !== '' && (
                <option key={option} value={option}>
                  {label}
                </option>
              ),
          )}
        </select>
      </label>
      {answer.option !== null && (
        <label>
          <span>{texts.why}</span>
          <MarkupField
            rows={2}
            value={answer.why}
            maxLength={EXPLANATION_LENGTH_MAX}
            onInput={event => onChange({ ...answer, why: event.currentTarget.value }, false)}
            onChange={event => onChange({ ...answer, why: event.currentTarget.value }, true)}
          />
        </label>
      )}
    </div>
  )
}
