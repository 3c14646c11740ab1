import { useState } from 'preact/hooks'
import { CODE_LENGTH } from '#shared/classroom/limits.ts'
import { extractPartialCode, findDroppedChars } from '#shared/classroom/class-code.ts'
import type { DroppedChars } from '#shared/classroom/class-code.ts'

/** Splits a class code into two groups of three, which are easier to read from a projector. */
export const formatClassCode = (code: string): string => `${code.slice(0, 3)} ${code.slice(3)}`

export interface ClassCodeInputProps {
  value: string
  /** `discarded` describes typed characters that cannot occur in a code. */
  onChange: (code: string, discarded: DroppedChars | null) => void
  label?: string
  invalid?: boolean
  autoFocus?: boolean
  describedBy?: string
}

/**
 * The input for a class code: a single text field drawn as six boxes, so that paste, autofill and on-screen keyboards
 * work normally.
 */
export function ClassCodeInput({
  value,
  onChange,
  label,
  invalid = false,
  autoFocus = false,
  describedBy,
}: ClassCodeInputProps) {
  /** The text of an IME composition in progress. Changing the field meanwhile would duplicate every character. */
  const [composed, setComposed] = useState<string | null>(null)
  const handleInput = (field: HTMLInputElement, isComposing: boolean): void => {
    const code = extractPartialCode(field.value)
    onChange(code, findDroppedChars(field.value))
    setComposed(isComposing ? field.value : null)
    if (isComposing) return
    field.value = code
  }
  return (
    <label class={invalid ? 'code-boxes is-invalid' : 'code-boxes'}>
      <span class="code-label">{label}</span>
      <span class="code-row">
        <input
          class="code-field"
          value={composed ?? value}
          autoFocus={autoFocus}
          inputMode="text"
          autocapitalize="characters"
          autocomplete="off"
          spellcheck={false}
          aria-invalid={invalid}
          aria-describedby={describedBy}
          onInput={event => handleInput(event.currentTarget, event.isComposing)}
          onCompositionEnd={event => handleInput(event.currentTarget, false)}
        />
        {Array.from({ length: CODE_LENGTH }, (_, index) => (
          <span aria-hidden="true" class={index === value.length ? 'code-box is-next mono' : 'code-box mono'}>
            {value[index] ?? ''}
          </span>
        ))}
      </span>
    </label>
  )
}
