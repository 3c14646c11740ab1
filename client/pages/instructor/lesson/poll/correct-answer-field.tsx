import { EXPLANATION_LENGTH_MAX } from '#shared/wire/question.ts'
import { texts } from '#text/vote'
import { MarkupField } from '../material/parts.tsx'
import { SelectField } from '../../../../components/index.ts'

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
      <SelectField
        label={texts.right}
        value={answer.option}
        options={[null, ...options.flatMap((label, option) => (label === '' ? [] : option))]}
        nameOf={option => options[option ?? -1] ?? texts.none}
        onChange={option => onChange({ ...answer, option }, true)}
      />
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
