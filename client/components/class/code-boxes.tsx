import { useState } from 'preact/hooks'
import { CODE_LENGTH } from '#shared/classroom/limits.ts'
import { cleanCode, leftOut } from '#shared/classroom/class-code.ts'
import type { LeftOut } from '#shared/classroom/class-code.ts'

/** Two groups of three are easier to read off a wall than six in a row. */
export const spaced = (code: string): string => `${code.slice(0, 3)} ${code.slice(3)}`

export interface CodeBoxesProps {
  value: string
  /** `lost`: what was typed and stands in no code. */
  onChange: (code: string, lost: LeftOut | null) => void
  onComplete?: (code: string) => void
  label?: string
  invalid?: boolean
  autoFocus?: boolean
  describedBy?: string
}

/** One real text field behind six boxes: paste, autofill and a phone's keyboard work as they always do. */
export function CodeBoxes({
  value,
  onChange,
  onComplete,
  label,
  invalid = false,
  autoFocus = false,
  describedBy,
}: CodeBoxesProps) {
  /** What an input method is putting together. A field that is changed meanwhile gets every letter twice. */
  const [composed, setComposed] = useState<string | null>(null)
  const take = (field: HTMLInputElement, isComposing: boolean): void => {
    const code = cleanCode(field.value)
    onChange(code, leftOut(field.value))
    setComposed(isComposing ? field.value : null)
    if (isComposing) return
    field.value = code
    if (code.length === CODE_LENGTH) onComplete?.(code)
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
          onInput={event => take(event.currentTarget, event.isComposing)}
          onCompositionEnd={event => take(event.currentTarget, false)}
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
