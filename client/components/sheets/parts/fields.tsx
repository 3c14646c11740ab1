import type { ComponentChildren } from 'preact'
import { useId } from 'preact/hooks'
import { texts } from '../../../texts/sheet.ts'
import { Icon } from '../../icon.tsx'

/** What was given on the left, the student's work on the right; one above the other where there is little room. */
export function Halves({ given, children }: { given: ComponentChildren; children: ComponentChildren }) {
  return (
    <div class="ws-halves">
      <div class="ws-given">{given}</div>
      <div class="ws-own">{children}</div>
    </div>
  )
}

export interface TextFieldProps {
  label: string
  /** Where a column's head or the hint says it already, the label is only spoken. */
  isLabelHidden?: boolean
  hint?: string
  value: string
  charsMax: number
  /** Lines of the box; 1 is a field of one line. */
  rows?: number
  onInput: (text: string) => void
}

/** From so few characters on, a field says how many still fit. */
const NEARLY_FULL_CHARS = 20

/** A field to write in. It says so before it is full. */
export function TextField({ label, isLabelHidden = false, hint, value, charsMax, rows = 1, onInput }: TextFieldProps) {
  const id = useId()
  const left = charsMax - value.length
  const field = {
    id,
    value,
    class: 'ws-input',
    dir: 'auto' as const,
    placeholder: hint,
    maxLength: charsMax,
    // An input method may run past `maxlength` while it composes.
    onInput: ({ currentTarget }: { currentTarget: { value: string } }) =>
      onInput(currentTarget.value.slice(0, charsMax)),
  }
  return (
    <div class="ws-field">
      <label for={id} class={isLabelHidden ? 'sr-only' : undefined}>
        {label}
      </label>
      {rows === 1 ? <input type="text" autocomplete="off" {...field} /> : <textarea rows={rows} {...field} />}
      <small class="ws-left" aria-live="polite">
        {left <= Math.min(NEARLY_FULL_CHARS, charsMax / 5) && texts.charsLeft(left)}
      </small>
    </div>
  )
}

/** What was typed, on ruled lines. Paper has at least `lines` of them, to write on. */
export function Lines({ label, text, lines = 1 }: { label?: string; text: string; lines?: number }) {
  return (
    <div class="ws-lines" style={{ '--lines': lines }}>
      {label !== undefined && <small>{label} </small>}
      <bdi>{text}</bdi>
    </div>
  )
}

/** A box on paper, ticked or to be ticked. */
export function Tick({ isTicked, children }: { isTicked: boolean; children: ComponentChildren }) {
  return (
    <span class={isTicked ? 'ws-tick is-ticked' : 'ws-tick'}>
      <span class="ws-box">{isTicked && <Icon name="check" />}</span>
      <span>
        {children}
        {isTicked && <span class="sr-only"> ({texts.ticked})</span>}
      </span>
    </span>
  )
}
