import type { ComponentChildren, ComponentProps } from 'preact'
import { Icon } from './icon.tsx'
import type { IconName } from './icon.tsx'
import { arrowDirectionOf } from '../model/read-key.ts'

export interface ButtonProps {
  children?: ComponentChildren
  onClick?: () => void
  icon?: IconName
  iconAfter?: IconName
  /** `primary` is the suggested next action, `halt` is solid vermilion, and `light` has inverted colours. */
  kind?: 'plain' | 'primary' | 'halt' | 'light' | 'quiet'
  type?: 'button' | 'submit'
  /** Why the button is disabled. Used as its tooltip and read by screen readers. */
  disabledReason?: string | null
  pressed?: boolean
  /** Tells screen readers, and the layout check, that a press opens a dialog. */
  opensDialog?: boolean
  label?: string
  /** Tooltip, such as the keyboard shortcut. `disabledReason` overrides it. */
  title?: string
}

/** A button that stays in the tab order when disabled, so that the reason can be read. */
export function Button(props: ButtonProps) {
  const { kind = 'plain', type = 'button', disabledReason = null } = props
  return (
    <button
      type={type}
      class={`button button-${kind}`}
      aria-disabled={disabledReason ? true : undefined}
      aria-pressed={props.pressed}
      aria-haspopup={props.opensDialog === true ? 'dialog' : undefined}
      aria-label={props.label}
      title={disabledReason ?? props.title}
      onClick={event => {
        if (disabledReason) event.preventDefault()
        else props.onClick?.()
      }}
    >
      {props.icon && <Icon name={props.icon} />}
      <span>{props.children}</span>
      {props.iconAfter && <Icon name={props.iconAfter} />}
      {disabledReason && <span class="sr-only">{disabledReason}</span>}
    </button>
  )
}

/** Renders a button that looks like a link. */
export function LinkButton({
  opensDialog,
  label,
  ...props
}: Pick<ButtonProps, 'children' | 'onClick' | 'opensDialog' | 'label'>) {
  return (
    <button
      type="button"
      class="link"
      aria-haspopup={opensDialog ? 'dialog' : undefined}
      aria-label={label}
      {...props}
    />
  )
}

/** Renders a link that opens in a new tab, which gets no access to this one. */
export function NewTabLink(props: Omit<ComponentProps<'a'>, 'role'> & { href: string }) {
  return <a target="_blank" rel="noreferrer" {...props} />
}

export interface ShortcutButtonProps {
  /** Keyboard shortcut: 1 to 9 or a letter. Null for none. */
  shortcut: number | string | null
  label: string
  /** A short description of the effect, such as "to A" or "starts term 3". */
  consequence?: string | null
  state?: 'hot' | 'rest' | 'warned' | 'refused' | 'pressed'
  /** The warning, or the reason why the button is disabled. */
  reason?: string | null
  onPress: (isDoubleClick: boolean) => void
}

/**
 * A button styled as a keyboard key. In state `warned` the next press confirms the action. In state `refused` the
 * action is impossible and `reason` says why.
 */
export function ShortcutButton({
  shortcut,
  label,
  consequence = null,
  state = 'rest',
  reason = null,
  onPress,
}: ShortcutButtonProps) {
  const isDisabled = state === 'refused'
  return (
    <button
      type="button"
      class={`key key-${state}`}
      aria-disabled={isDisabled || undefined}
      aria-keyshortcuts={shortcut === null ? undefined : String(shortcut)}
      onClick={event => {
        if (!isDisabled) onPress(event.detail > 1)
      }}
    >
      {shortcut !== null && (
        <span class="key-cap" aria-hidden="true">
          {shortcut}
        </span>
      )}
      <span class="key-words">
        <b>{label}</b>
        {(reason ?? consequence) && <small>{reason ?? consequence}</small>}
      </span>
    </button>
  )
}

export interface SegmentedControlProps<T extends string | number> {
  label: string
  options: readonly { value: T; label: string }[]
  /** Null if nothing is selected. */
  value: T | null
  onChange: (value: T) => void
}

/** A segmented control: a radio group that supports the arrow keys. */
export function SegmentedControl<T extends string | number>({
  label,
  options,
  value,
  onChange,
}: SegmentedControlProps<T>) {
  const move = (event: KeyboardEvent) => {
    const step = arrowDirectionOf(event)
    const next =
      step === 0
        ? undefined
        : options[(options.findIndex(option => option.value === value) + step + options.length) % options.length]
    if (!next || !(event.currentTarget instanceof HTMLElement)) return
    event.preventDefault()
    onChange(next.value)
    const buttons = event.currentTarget.querySelectorAll('button')
    buttons[options.indexOf(next)]?.focus()
  }
  // If nothing is selected, the first option is the tab stop.
  const tabStopValue = options.some(option => option.value === value) ? value : options[0]?.value
  return (
    <div class="segmented" role="radiogroup" aria-label={label} onKeyDown={move}>
      {options.map(option => (
        <button
          type="button"
          role="radio"
          aria-checked={option.value === value}
          tabIndex={option.value === tabStopValue ? 0 : -1}
          onClick={() => onChange(option.value)}
        >
          {option.label}
        </button>
      ))}
    </div>
  )
}

export interface SliderProps {
  label: string
  min: number
  max: number
  step?: number
  value: number
  /** The formatted value, with its unit. */
  text: string
  onInput: (value: number) => void
}

const rangeAttributes = ({ min, max, step = 1, value, text, onInput }: SliderProps) => ({
  type: 'range' as const,
  min,
  max,
  step,
  value,
  'aria-valuetext': text,
  style: { '--fill': `${Math.max(0, Math.min(1, (value - min) / Math.max(1e-9, max - min))) * 100}%` },
  onInput: ({ currentTarget }: { currentTarget: HTMLInputElement }) => onInput(currentTarget.valueAsNumber),
})

/** A slider that displays its value. */
export function Slider(props: SliderProps) {
  const { label, text } = props
  return (
    <label class="slider">
      <span>{label}</span>
      <input {...rangeAttributes(props)} />
      <output class="mono" aria-live="off">
        {text}
      </output>
    </label>
  )
}
