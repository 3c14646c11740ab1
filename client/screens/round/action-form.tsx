import { useRef, useState } from 'preact/hooks'
import { NODE_IDS } from '#shared/sim/model/types.ts'
import type { NodeId } from '#shared/sim/model/types.ts'
import { Button, Slider } from '../../components/controls.tsx'
import { useTemporaryFocus } from '../../components/hooks/use-temporary-focus.ts'
import { readKey } from '../../model/read-key.ts'
import type { ActionForm } from '../../model/student/card-controller.ts'
import { formatValueWithUnit } from '../../model/student/sliders.ts'
import type { SeatState } from '../../model/student/student-types.ts'
import { texts } from '#text/play'
import { Form } from '../../components/index.ts'

type FormValues = { readonly [name: string]: number | number[] }

/** Input for a logical timestamp: one box for the Lamport clock and one for each entry of the vector clock. */
function TimestampInput({
  label,
  peers,
  value,
  onInput,
}: {
  label: string
  peers: readonly NodeId[]
  value: readonly number[]
  onInput: (value: number[]) => void
}) {
  const nodeIds = NODE_IDS.slice(0, peers.length + 1)
  const names = [texts.clockBox, ...nodeIds]
  return (
    <fieldset class="stamp-input">
      <legend>{label}</legend>
      {names.map((name, boxIndex) => (
        <label key={name}>
          <span>{name}</span>
          <input
            class="field mono"
            type="number"
            min={0}
            step={1}
            inputMode="numeric"
            value={value[boxIndex] ?? 0}
            onFocus={event => event.currentTarget.select()}
            onInput={event =>
              onInput(
                value.map((component, index) =>
                  index === boxIndex ? Math.max(0, Math.round(event.currentTarget.valueAsNumber) || 0) : component,
                ),
              )
            }
          />
        </label>
      ))}
    </fieldset>
  )
}

/** Returns zeros for a timestamp. A number starts at its current value, rounded and clamped, or else at its default. */
function initialValues({ mission, self }: SeatState, { action, fields }: ActionForm): FormValues {
  const peer = self.peers.find(id => Object.values(action).includes(id)) ?? null
  const current = mission.protocol.actions[action.kind]?.currentValues?.(self, peer) ?? {}
  return Object.fromEntries(
    fields.map(({ name, field }) => {
      if (field.type !== 'integer') return [name, Array.from({ length: self.peers.length + 2 }, () => 0)]
      const { min, max, step, defaultValue } = field
      const value = current[name]
      return [name, value === undefined ? defaultValue : Math.max(min, Math.min(max, Math.round(value / step) * step))]
    }),
  )
}

interface ActionFormProps {
  seat: SeatState
  form: ActionForm
  label: string
  onSubmit: (values: FormValues) => void
  onCancel: () => void
}

/** Asks for the numbers and timestamps that an action lacks, in the place of the card's options. */
export function ActionFormView({ seat, form, label, onSubmit, onCancel }: ActionFormProps) {
  const [values, setValues] = useState(() => initialValues(seat, form))
  const element = useRef<HTMLFormElement>(null)
  useTemporaryFocus(() => element.current?.querySelector('input')?.focus())
  return (
    <Form
      ref={element}
      class="action-form"
      aria-label={label}
      onKeyDown={event => readKey(event) === 'Escape' && onCancel()}
      onSubmit={() => onSubmit(values)}
    >
      <div class="action-form-fields">
        {form.fields.map(({ name, field }) => {
          const value = values[name] ?? 0
          const onInput = (next: number | number[]): void => setValues({ ...values, [name]: next })
          if (field.type === 'stamp' && Array.isArray(value))
            return <TimestampInput label={field.label} peers={seat.self.peers} value={value} onInput={onInput} />
          if (field.type !== 'integer' || Array.isArray(value)) return null
          return <Slider {...field} value={value} text={formatValueWithUnit(value, field.unit)} onInput={onInput} />
        })}
      </div>
      <Button kind="light" type="submit">
        {texts.card.confirm}
      </Button>
      <Button onClick={onCancel}>{texts.cancel}</Button>
    </Form>
  )
}
