import type { ComponentProps } from 'preact'

/** Omits `onInput` from each member of a union. Preact has one member for each type of input. */
type WithoutOnInput<Props> = Props extends unknown ? Omit<Props, 'onInput'> : never

type InputFieldProps = WithoutOnInput<ComponentProps<'input'>> & {
  label: string
  labelClass?: string
  onInput(text: string): void
}

/** Renders an input with a visible label. It is not in `forms.tsx`, because students' pages do not need it. */
export function InputField({ label, labelClass, onInput, ...input }: InputFieldProps) {
  return (
    <label class={labelClass}>
      <span>{label}</span>
      <input class="field" {...input} onInput={event => onInput(event.currentTarget.value)} />
    </label>
  )
}
