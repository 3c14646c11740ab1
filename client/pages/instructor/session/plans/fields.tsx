// Form fields of the session plan editor.

import { Button } from '../../../../components/index.ts'
import { texts } from '#text/session'

/** Number input that passes its value on unchecked. Plan validation reports any error. */
export function MinutesField({
  value,
  max,
  onChange,
}: {
  value: number
  max: number
  onChange(minutes: number): void
}) {
  return (
    <label class="plan-minutes">
      <span>{texts.edit.minutes}</span>
      <input
        class="field"
        type="number"
        min={1}
        max={max}
        value={value === 0 ? '' : value}
        onInput={event => onChange(Number(event.currentTarget.value))}
      />
    </label>
  )
}

export function TextField(props: { label: string; value: string; max: number; onChange(text: string): void }) {
  return (
    <label class="plan-line">
      <span>{props.label}</span>
      <input
        class="field"
        maxLength={props.max}
        value={props.value}
        onInput={event => props.onChange(event.currentTarget.value)}
      />
    </label>
  )
}

interface OrderControlsProps {
  name: string
  onMove(direction: 1 | -1): void
  /** Null if the entry cannot be removed. */
  onRemove: (() => void) | null
}

/** Buttons that move or remove a step or cue. */
export function OrderControls({ name, onMove, onRemove }: OrderControlsProps) {
  return (
    <span class="plan-order">
      <Button kind="quiet" icon="down" label={texts.edit.up({ what: name })} onClick={() => onMove(-1)}>
        {texts.edit.upKey}
      </Button>
      <Button kind="quiet" icon="down" label={texts.edit.down({ what: name })} onClick={() => onMove(1)}>
        {texts.edit.downKey}
      </Button>
      {onRemove !== null && (
        <Button kind="quiet" label={texts.edit.remove({ what: name })} onClick={onRemove}>
          {texts.edit.removeKey}
        </Button>
      )}
    </span>
  )
}
