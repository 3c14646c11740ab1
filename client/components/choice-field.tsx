import { useId } from 'preact/hooks'
import './choice-field.css'

export interface ChoiceFieldProps<T> {
  question: string
  options: readonly { value: T; label: string; description: string }[]
  /** Null until the user has chosen. */
  value: T | null
  onChange(value: T): void
}

/** Radio buttons with a description each, for a question that has no safe default. A form needs an answer to it. */
export function ChoiceField<T>({ question, options, value, onChange }: ChoiceFieldProps<T>) {
  const name = useId()
  return (
    <fieldset class="choice-field">
      <legend>{question}</legend>
      {options.map(option => (
        <label key={option.label}>
          <input
            type="radio"
            name={name}
            required
            checked={option.value === value}
            onChange={() => onChange(option.value)}
          />
          <b>{option.label}</b> <small>{option.description}</small>
        </label>
      ))}
    </fieldset>
  )
}
