import { Select } from '../../forms.tsx'
import './short-fields.css'

export interface NumberFieldProps {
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

export interface ChoiceFieldProps<Value> {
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
