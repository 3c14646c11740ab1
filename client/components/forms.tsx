// The browser's own form controls, with callbacks that receive values instead of events.

import type { ComponentChildren, ComponentProps } from 'preact'
import type { SegmentedControlProps } from './controls.tsx'
import { SegmentedControl } from './controls.tsx'

/** Renders a form that is handled in the page, so that submitting it does not navigate. */
export function Form({ onSubmit, ...props }: Omit<ComponentProps<'form'>, 'onSubmit' | 'role'> & { onSubmit(): void }) {
  const submit = (event: Event): void => {
    event.preventDefault()
    onSubmit()
  }
  return <form {...props} onSubmit={submit} />
}

export interface SelectProps<T> {
  class?: string
  /** The accessible name, for a list that is not inside a `<label>`. */
  label?: string
  value: string | number | null
  options: readonly T[]
  nameOf(option: NoInfer<T>): string
  onChange(option: NoInfer<T>): void
}

/** Renders a drop-down list. The option null stands for no choice. */
export function Select<T extends string | number | null>(props: SelectProps<T>) {
  const { label, value, options, nameOf, onChange } = props
  const pick = ({ currentTarget }: { currentTarget: HTMLSelectElement }): void => {
    const option = options[currentTarget.selectedIndex]
    if (option !== undefined) onChange(option)
  }
  return (
    <select class={props.class} aria-label={label} value={String(value ?? '')} onChange={pick}>
      {options.map(option => (
        <option key={option} value={String(option ?? '')}>
          {nameOf(option)}
        </option>
      ))}
    </select>
  )
}

/** Renders a drop-down list with a visible label. */
export function SelectField<T extends string | number | null>({
  label,
  labelClass,
  ...select
}: SelectProps<T> & { label: string; labelClass?: string | undefined }) {
  return (
    <label class={labelClass}>
      <span>{label}</span>
      <Select class="field" {...select} />
    </label>
  )
}

interface CheckboxProps {
  class?: string
  label: ComponentChildren
  checked: boolean
  disabled?: boolean
  onChange(isChecked: boolean): void
}

/** Renders a checkbox inside its label. */
export function Checkbox({ class: className, label, onChange, ...state }: CheckboxProps) {
  return (
    <label class={className}>
      <input type="checkbox" {...state} onChange={event => onChange(event.currentTarget.checked)} />
      {label}
    </label>
  )
}

interface SegmentedFieldProps<T extends string | number> extends SegmentedControlProps<T> {
  class?: string
  /** Explains the setting, beside its label. */
  description?: string
  /** Notes that follow the control. */
  children?: ComponentChildren
}

/** Renders a segmented control with a visible label. */
export function SegmentedField<T extends string | number>(props: SegmentedFieldProps<T>) {
  const { label, description } = props
  return (
    <div class={props.class}>
      {description === undefined ? (
        <span>{label}</span>
      ) : (
        <span>
          <b>{label}</b>
          <small>{description}</small>
        </span>
      )}
      <SegmentedControl {...props} />
      {props.children}
    </div>
  )
}
