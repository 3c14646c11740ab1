import { foundBy, originOf } from '#shared/fork/run.ts'
import type { InputNo } from '#shared/fork/change.ts'
import { inputsOf } from '#shared/recording/format.ts'
import { stampText } from '#shared/sim/model/fields.ts'
import type { RecordedAction } from '#shared/sim/model/inputs.ts'
import type { ActionSpec, Scenario } from '#shared/sim/model/scenario.ts'
import type { Json, Self, Shape } from '#shared/sim/model/types.ts'
import { refusalWords } from '../../localized/refusals.ts'
import { texts } from '../../texts/replay.ts'
import type { Asked } from '../student/desk.ts'
import { valueText } from '../student/sliders.ts'
import type { Round } from '../replay/replay.ts'

type Spec = ActionSpec<Shape, Shape['action']>
export type Values = { readonly [name: string]: Json }

/** An action but for some values, such as a timeout or whom to suspect, which are asked for. */
export interface OpenAction {
  action: RecordedAction
  label: string
  asks: readonly Asked[]
  /** What a form begins with. */
  values: Values
  /** It is what the student did. */
  isSame: boolean
}

/** An action with what is known of it; all else that a student would be asked for is open. */
export function openAction(spec: Spec, self: Self, action: RecordedAction): OpenAction {
  const asks = askedOf(spec).filter(({ name }) => action[name] === undefined)
  const now = spec.now?.(self, null) ?? {}
  return {
    action,
    label: spec.label(self),
    asks,
    values: Object.fromEntries(asks.map(({ name, field }) => [name, now[name] ?? usualOf(field, self)])),
    isSame: false,
  }
}

/** What a student did, with the values open that they said themselves. */
export function sameAction(scenario: Scenario, self: Self, action: RecordedAction): OpenAction | null {
  const spec = Object.hasOwn(scenario.actions, action.kind)
    ? (scenario.actions as { readonly [kind: string]: Spec })[action.kind]
    : undefined
  if (spec === undefined) return null
  const asks = askedOf(spec).filter(({ name }) => action[name] !== undefined)
  return {
    action,
    label: spec.label(self),
    asks,
    values: Object.fromEntries(asks.map(({ name }) => [name, action[name] as Json])),
    isSame: true,
  }
}

/** Fields that a form can ask for; what an action answers is not among them. */
function askedOf({ fields }: Spec): Asked[] {
  return Object.entries(fields).flatMap(([name, field]): Asked[] =>
    field.type === 'letter' || field.type === 'request' || field.type === 'durable' ? [] : [{ name, field }],
  )
}

function usualOf(field: Asked['field'], self: Self): Json {
  switch (field.type) {
    case 'integer':
      return field.usual
    case 'choice':
      return field.options[0] ?? ''
    case 'peer':
      return self.peers[0] ?? ''
    case 'stamp':
      return Array.from({ length: self.peers.length + 2 }, () => 0)
  }
}

/** An action in words with its values, e.g. `All timeouts (18 s)`. */
export function saidOf({ label, asks }: OpenAction, values: Values): string {
  const said = asks.flatMap(({ name, field }) => (values[name] === undefined ? [] : [valueOf(field, values[name])]))
  return said.length === 0 ? label : `${label} (${said.join(', ')})`
}

function valueOf(field: Asked['field'], value: Json): string {
  switch (field.type) {
    case 'integer':
      return valueText(Number(value), field.unit)
    case 'choice':
      return field.names?.[String(value)] ?? String(value)
    case 'peer':
      return String(value)
    case 'stamp':
      return stampText(value as number[])
  }
}

/**
 * Tells why a student's click in place of a recorded one would have been refused, as the student would have read it;
 * null when it would not. The cluster is played up to that click once.
 */
export function refuserAt(round: Round, no: InputNo): (action: RecordedAction) => string | null {
  const input = inputsOf(round.replayed.recording)[no]
  if (input?.kind !== 'act') return () => null
  const found = foundBy(originOf(round.scenario, round.replayed, input.atMs), no)
  return action => {
    if (JSON.stringify(action) === JSON.stringify(input.action)) return texts.compose.asDone
    const why = found.refusalOf(input.seat, action)
    return why === null ? null : refusalWords(why, round.scenario)
  }
}
