import { useEffect, useRef, useState } from 'preact/hooks'
import { formatLogicalTimestamp } from '#shared/sim/model/fields.ts'
import { NODE_IDS } from '#shared/sim/model/types.ts'
import type { Json, NodeId } from '#shared/sim/model/types.ts'
import { Button, ShortcutButton, Slider } from '../../../components/controls.tsx'
import type { StudentFilledField, ActionButton } from '../../../model/student/action-panel.ts'
import { formatValueWithUnit } from '../../../model/student/sliders.ts'
import { texts } from '../../../texts/play.ts'
import type { StudentSession } from '../../../model/student/student-session.ts'
import { readKey } from '../../../model/read-key.ts'

/** Returns a slider's initial value: the current value, rounded to a step and clamped, or else the default. */
function initialSliderValue(
  { currentValues }: ActionButton,
  name: string,
  { min, max, step, defaultValue }: Extract<StudentFilledField['field'], { type: 'integer' }>,
): number {
  const value = currentValues[name]
  return value === undefined ? defaultValue : Math.max(min, Math.min(max, Math.round(value / step) * step))
}

/** Input for a logical timestamp: one box for the Lamport clock and one for each entry of the vector clock. */
export function TimestampInput({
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

/** Form for the arguments that an action still needs: a number, a timestamp, one of several options, or a peer. */
function ArgumentForm({
  game,
  choice: currentChoice,
  peers,
}: {
  game: StudentSession
  choice: ActionButton
  peers: readonly NodeId[]
}) {
  // Freeze the choice as it was when the form opened, since the button's target peer may change meanwhile.
  const [choice] = useState(currentChoice)
  const [values, setValues] = useState<{ [name: string]: Json }>(() =>
    Object.fromEntries(
      choice.openFields.flatMap(({ name, field }): [string, Json][] =>
        field.type === 'integer'
          ? [[name, initialSliderValue(choice, name, field)]]
          : field.type === 'stamp'
            ? [[name, Array.from({ length: peers.length + 2 }, () => 0)]]
            : [],
      ),
    ),
  )
  const form = useRef<HTMLFormElement>(null)
  useEffect(() => {
    form.current?.querySelector<HTMLElement>('input,button')?.focus()
  }, [])
  const isNumeric = choice.openFields.every(({ field }) => field.type === 'integer' || field.type === 'stamp')
  const setArgument = (name: string, value: string): void => {
    const all = { ...values, [name]: value }
    setValues(all)
    if (choice.openFields.every(argument => Object.hasOwn(all, argument.name))) game.controller.submitForm(choice, all)
  }
  const renderInput = ({ name, field }: StudentFilledField) => {
    if (field.type === 'integer') {
      const value = Number(values[name] ?? initialSliderValue(choice, name, field))
      return (
        <Slider
          label={field.label}
          min={field.min}
          max={field.max}
          step={field.step}
          value={value}
          text={formatValueWithUnit(value, field.unit)}
          onInput={next => setValues({ ...values, [name]: next })}
        />
      )
    }
    if (field.type === 'stamp')
      return (
        <TimestampInput
          label={field.label}
          peers={peers}
          value={values[name] as number[]}
          onInput={next => setValues({ ...values, [name]: next })}
        />
      )
    const options = field.type === 'peer' ? peers : field.options
    return (
      <div class="ask-options" role="group" aria-label={field.type === 'peer' ? texts.toWhom : field.label}>
        <span>{field.type === 'peer' ? texts.toWhom : field.label}</span>
        {options.map(option => (
          <Button onClick={() => setArgument(name, option)} pressed={values[name] === option}>
            {field.type === 'choice' ? (field.names?.[option] ?? option) : option}
          </Button>
        ))}
      </div>
    )
  }
  return (
    <form
      class="ask-form"
      aria-label={choice.label}
      onKeyDown={event => {
        // Typing a peer's letter selects it.
        const peer = peers.find(id => id === readKey(event).toUpperCase())
        const argument = choice.openFields.find(({ field }) => field.type === 'peer')
        if (peer !== undefined && argument !== undefined) setArgument(argument.name, peer)
      }}
      onSubmit={event => {
        event.preventDefault()
        if (isNumeric) game.controller.submitForm(choice, values)
      }}
      ref={form}
    >
      {choice.openFields.map(renderInput)}
      {isNumeric && (
        <Button kind="light" type="submit">
          {texts.setTo(
            choice.openFields
              .map(({ name, field }) =>
                field.type === 'stamp'
                  ? formatLogicalTimestamp(values[name] as number[])
                  : formatValueWithUnit(Number(values[name]), field.type === 'integer' ? field.unit : ''),
              )
              .join(', '),
          )}
        </Button>
      )}
      <Button kind="quiet" onClick={() => game.controller.cancel()}>
        {texts.cancel}
      </Button>
    </form>
  )
}

/** A row of action buttons, with the argument form of the one being edited. */
export function ActionButtons({
  game,
  choices,
  isHighlighted,
  peers,
}: {
  game: StudentSession
  choices: readonly ActionButton[]
  isHighlighted: (choice: ActionButton) => boolean
  peers: readonly NodeId[]
}) {
  const { controller, link } = game
  const isDisconnected = link.state.value !== 'live'
  const editingChoice = choices.find(choice => choice.id === controller.editingId.value)
  // While a question is open, the digit keys answer it and no action is highlighted.
  const isQuestionOpen = game.student.question.value?.open === true
  return (
    <>
      {choices.map(choice => {
        const warned = controller.confirmingId.value === choice.id
        const sending = controller.sending.value.has(choice.id)
        // While the node is paused, a pressed button stays down and its text does not change.
        const isInProgress = !game.student.isPaused.value && controller.queued.value.has(choice.id)
        const refusal = isDisconnected ? texts.goneShort : choice.refusal
        return (
          <ShortcutButton
            key={choice.id}
            shortcut={isQuestionOpen ? null : choice.shortcut}
            label={choice.label}
            consequence={
              sending
                ? texts.sending
                : isInProgress
                  ? texts.pending
                  : choice.consequence === ''
                    ? null
                    : choice.consequence
            }
            state={
              refusal !== null
                ? 'refused'
                : sending || controller.isHeldDown(choice)
                  ? 'pressed'
                  : warned
                    ? 'warned'
                    : isHighlighted(choice) && !isQuestionOpen
                      ? 'hot'
                      : 'rest'
            }
            reason={refusal ?? (warned ? choice.warning : null)}
            inRow={choice.inRow}
            onPress={isDoubleClick => controller.press(choice, isDoubleClick)}
          />
        )
      })}
      {editingChoice !== undefined && (
        <ArgumentForm key={editingChoice.id} game={game} choice={editingChoice} peers={peers} />
      )}
    </>
  )
}
