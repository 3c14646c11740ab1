import type { ComponentChildren } from 'preact'
import { useId } from 'preact/hooks'
import { texts } from '#text/sheet'
import { Icon } from '../../icon.tsx'
import { Select } from '../../forms.tsx'
import './short-fields.css'

/** Puts the problem on the left and the student's work on the right. Stacks them on narrow screens. */
export function TwoColumns({ problem, children }: { problem: ComponentChildren; children: ComponentChildren }) {
  return (
    <div class="ws-halves">
      <div class="ws-given">{problem}</div>
      <div class="ws-own">{children}</div>
    </div>
  )
}

export interface TextFieldProps {
  label: string
  /** Shows the label only to screen readers, for use where a column heading or the hint repeats it. */
  isLabelHidden?: boolean
  hint?: string
  value: string
  charsMax: number
  /** Height in lines. 1 gives a single-line input. */
  rows?: number
  onInput: (text: string) => void
}

/** Remaining characters at which a field starts to show the count. */
const NEARLY_FULL_CHARS = 20

/** A text field that warns when it is nearly full. */
export function TextField({ label, isLabelHidden = false, hint, value, charsMax, rows = 1, onInput }: TextFieldProps) {
  const id = useId()
  const charsLeft = charsMax - value.length
  const field = {
    id,
    value,
    class: 'ws-input',
    dir: 'auto' as const,
    placeholder: hint,
    maxLength: charsMax,
    // An IME can exceed `maxlength` during composition.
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
        {charsLeft <= Math.min(NEARLY_FULL_CHARS, charsMax / 5) && texts.charsLeft({ left: charsLeft })}
      </small>
    </div>
  )
}

/** Shows text on ruled lines. In print there are at least `lines` of them to write on. */
export function RuledLines({ label, text, lines = 1 }: { label?: string; text: string; lines?: number }) {
  return (
    <div class="ws-lines" style={{ '--lines': lines }}>
      {label !== undefined && <small>{label} </small>}
      <bdi>{text}</bdi>
    </div>
  )
}

/** A read-only checkbox for print. */
export function PaperCheckbox({ isTicked, children }: { isTicked: boolean; children: ComponentChildren }) {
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

interface NumberFieldProps {
  /** For screen readers only. A column heading or the surrounding sentence is the visible label. */
  label: string
  hint?: string
  value: number | null
  min?: number
  /** Must be all nines, such as 999: it limits only the number of digits. */
  max: number
  onInput: (value: number | null) => void
}

/** An integer field that ignores non-digits. The value is null while the field is empty or below `min`. */
export function NumberField({ label, hint, value, min = 0, max, onInput }: NumberFieldProps) {
  const digitsMax = String(max).length
  const handleInput = ({ currentTarget: field }: { currentTarget: HTMLInputElement }): void => {
    const digits = field.value.replaceAll(/\D/g, '').slice(0, digitsMax)
    const number = digits === '' || Number(digits) < min ? null : Number(digits)
    // If the number is unchanged there is no re-render, so remove stray characters here.
    if (field.value !== String(number ?? '')) field.value = String(number ?? '')
    onInput(number)
  }
  return (
    <input
      type="text"
      class="ws-input ws-number mono"
      inputMode="numeric"
      autocomplete="off"
      aria-label={label}
      placeholder={hint}
      value={value ?? ''}
      onInput={handleInput}
    />
  )
}

interface ChoiceFieldProps<Value> {
  /** For screen readers only. */
  label: string
  /** Placeholder, shown until an option is selected. */
  hint: string
  options: readonly (readonly [value: Value, text: string])[]
  value: Value | null
  onInput: (value: Value | null) => void
}

/** An optional choice from a list. A value that is not in the list appears as no selection. */
export function ChoiceField<Value>({ label, hint, options, value, onInput }: ChoiceFieldProps<Value>) {
  const selectedIndex = options.findIndex(([optionValue]) => optionValue === value)
  return (
    <Select
      class={selectedIndex < 0 ? 'ws-input ws-select is-empty' : 'ws-input ws-select'}
      label={label}
      value={selectedIndex}
      options={[-1, ...options.keys()]}
      nameOf={index => options[index]?.[1] ?? hint}
      onChange={index => onInput(options[index]?.[0] ?? null)}
    />
  )
}
