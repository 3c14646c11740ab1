import { useEffect, useRef, useState } from 'preact/hooks'
import { formatLogicalTimestamp } from '#shared/sim/model/fields.ts'
import { NODE_IDS } from '#shared/sim/model/types.ts'
import type { Json, NodeId } from '#shared/sim/model/types.ts'
import { Button, KeyButton, Slider } from '../../../components/controls.tsx'
import type { OpenField, Choice } from '../../../model/student/desk.ts'
import { valueText } from '../../../model/student/sliders.ts'
import { texts } from '../../../texts/play.ts'
import type { Game } from '../../../model/student/game.ts'
import { latinKey } from '../../../model/student/digit-key.ts'

/** Returns a slider's initial value: the current value, rounded to a step and clamped, or else the default. */
function startOf(
  { now }: Choice,
  name: string,
  { min, max, step, defaultValue }: Extract<OpenField['field'], { type: 'integer' }>,
): number {
  const value = now[name]
  return value === undefined ? defaultValue : Math.max(min, Math.min(max, Math.round(value / step) * step))
}

/** Input for a logical timestamp: one box for the Lamport clock and one for each entry of the vector clock. */
export function StampInput({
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
  const own = NODE_IDS.slice(0, peers.length + 1)
  const names = [texts.clockBox, ...own]
  return (
    <fieldset class="stamp-input">
      <legend>{label}</legend>
      {names.map((name, at) => (
        <label key={name}>
          <span>{name}</span>
          <input
            class="field mono"
            type="number"
            min={0}
            step={1}
            inputMode="numeric"
            value={value[at] ?? 0}
            onFocus={event => event.currentTarget.select()}
            onInput={event =>
              onInput(
                value.map((one, index) =>
                  index === at ? Math.max(0, Math.round(event.currentTarget.valueAsNumber) || 0) : one,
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
function ArgumentForm({ game, choice: now, peers }: { game: Game; choice: Choice; peers: readonly NodeId[] }) {
  // Freeze the choice as it was when the form opened, since the button's target peer may change meanwhile.
  const [choice] = useState(now)
  const [values, setValues] = useState<{ [name: string]: Json }>(() =>
    Object.fromEntries(
      choice.asks.flatMap(({ name, field }): [string, Json][] =>
        field.type === 'integer'
          ? [[name, startOf(choice, name, field)]]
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
  const numbers = choice.asks.every(({ field }) => field.type === 'integer' || field.type === 'stamp')
  const settle = (name: string, value: string): void => {
    const all = { ...values, [name]: value }
    setValues(all)
    if (choice.asks.every(argument => Object.hasOwn(all, argument.name))) game.hands.fill(choice, all)
  }
  const input = ({ name, field }: OpenField) => {
    if (field.type === 'integer') {
      const value = Number(values[name] ?? startOf(choice, name, field))
      return (
        <Slider
          label={field.label}
          min={field.min}
          max={field.max}
          step={field.step}
          value={value}
          text={valueText(value, field.unit)}
          onInput={next => setValues({ ...values, [name]: next })}
        />
      )
    }
    if (field.type === 'stamp')
      return (
        <StampInput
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
          <Button onClick={() => settle(name, option)} pressed={values[name] === option}>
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
        const peer = peers.find(id => id === latinKey(event).toUpperCase())
        const argument = choice.asks.find(({ field }) => field.type === 'peer')
        if (peer !== undefined && argument !== undefined) settle(argument.name, peer)
      }}
      onSubmit={event => {
        event.preventDefault()
        if (numbers) game.hands.fill(choice, values)
      }}
      ref={form}
    >
      {choice.asks.map(input)}
      {numbers && (
        <Button kind="light" type="submit">
          {texts.setTo(
            choice.asks
              .map(({ name, field }) =>
                field.type === 'stamp'
                  ? formatLogicalTimestamp(values[name] as number[])
                  : valueText(Number(values[name]), field.type === 'integer' ? field.unit : ''),
              )
              .join(', '),
          )}
        </Button>
      )}
      <Button kind="quiet" onClick={() => game.hands.cancel()}>
        {texts.cancel}
      </Button>
    </form>
  )
}

/** A row of action buttons, with the argument form of the one being edited. */
export function Keys({
  game,
  choices,
  hot,
  peers,
}: {
  game: Game
  choices: readonly Choice[]
  hot: (choice: Choice) => boolean
  peers: readonly NodeId[]
}) {
  const { hands, link } = game
  const lost = link.state.value !== 'live'
  const open = choices.find(choice => choice.id === hands.editing.value)
  // While a question is open, the digit keys answer it and no action is highlighted.
  const isQuestionOpen = game.student.question.value?.open === true
  return (
    <>
      {choices.map(choice => {
        const warned = hands.warned.value === choice.id
        const sending = hands.sending.value.has(choice.id)
        // While the node is paused, a pressed button stays down and its text does not change.
        const underWay = !game.student.frozen.value && hands.underWay.value.has(choice.id)
        const refusal = lost ? texts.goneShort : choice.refusal
        return (
          <KeyButton
            key={choice.id}
            number={isQuestionOpen ? null : choice.number}
            label={choice.label}
            consequence={
              sending
                ? texts.sending
                : underWay
                  ? texts.underWay
                  : choice.consequence === ''
                    ? null
                    : choice.consequence
            }
            state={
              refusal !== null
                ? 'refused'
                : sending || hands.isDown(choice)
                  ? 'pressed'
                  : warned
                    ? 'warned'
                    : hot(choice) && !isQuestionOpen
                      ? 'hot'
                      : 'rest'
            }
            reason={refusal ?? (warned ? choice.warning : null)}
            inRow={choice.inRow}
            onPress={isDoubleClick => hands.press(choice, isDoubleClick)}
          />
        )
      })}
      {open !== undefined && <ArgumentForm key={open.id} game={game} choice={open} peers={peers} />}
    </>
  )
}
