import './short-fields.css'

export interface NumberFieldProps {
  /** Only spoken: a column's head or a sentence around the field says it. */
  label: string
  hint?: string
  value: number | null
  least?: number
  /** All nines, such as 999: so many digits can be typed. */
  most: number
  onInput: (value: number | null) => void
}

/** A field for a whole number; null while it is empty or below `least`. What is no digit is not taken. */
export function NumberField({ label, hint, value, least = 0, most, onInput }: NumberFieldProps) {
  const digitsMax = String(most).length
  const take = ({ currentTarget: field }: { currentTarget: HTMLInputElement }): void => {
    const digits = field.value.replaceAll(/\D/g, '').slice(0, digitsMax)
    const number = digits === '' || Number(digits) < least ? null : Number(digits)
    // Where the number stays as it was, nothing is drawn again that would take a stray letter away.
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
      onInput={take}
    />
  )
}

export interface ChoiceFieldProps<Value> {
  /** Only spoken. */
  label: string
  /** What stands in the field until something is chosen. */
  hint: string
  options: readonly (readonly [value: Value, words: string])[]
  value: Value | null
  onInput: (value: Value | null) => void
}

/** One of a list, or none. A value that is not in the list shows as none. */
export function ChoiceField<Value>({ label, hint, options, value, onInput }: ChoiceFieldProps<Value>) {
  const chosen = options.findIndex(([one]) => one === value)
  return (
    <select
      class={chosen < 0 ? 'ws-input ws-select is-empty' : 'ws-input ws-select'}
      aria-label={label}
      value={chosen}
      onChange={({ currentTarget }) => onInput(options[Number(currentTarget.value)]?.[0] ?? null)}
    >
      <option value={-1}>{hint}</option>
      {options.map(([, words], place) => (
        <option key={place} value={place}>
          {words}
        </option>
      ))}
    </select>
  )
}
