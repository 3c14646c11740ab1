import { EXPLANATION_LENGTH_MAX } from '#shared/wire/question.ts'
import { texts } from '../../../../texts/vote.ts'

/** The index of the correct option (null if there is none) and its explanation. */
export interface Marked {
  option: number | null
  why: string
}

interface RightFieldProps {
  /** Empty options cannot be selected. */
  options: readonly string[]
  marked: Marked
  /** `isCommitted` is false while the explanation is still being typed. */
  onChange: (marked: Marked, isDone: boolean) => void
}

/** Edits which option is correct, and why. */
export function RightField({ options, marked, onChange }: RightFieldProps) {
  return (
    <div class="ask-right">
      <label>
        <span>{texts.right}</span>
        <select
          class="field"
          value={marked.option ?? ''}
          onChange={({ currentTarget: { value } }) =>
            onChange({ ...marked, option: value === '' ? null : Number(value) }, true)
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
      {marked.option !== null && (
        <label>
          <span>{texts.why}</span>
          <textarea
            class="field"
            rows={2}
            value={marked.why}
            maxLength={EXPLANATION_LENGTH_MAX}
            onInput={event => onChange({ ...marked, why: event.currentTarget.value }, false)}
            onChange={event => onChange({ ...marked, why: event.currentTarget.value }, true)}
          />
        </label>
      )}
    </div>
  )
}
