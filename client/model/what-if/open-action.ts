import { describeRefusal } from '#shared/describe/refusals.ts'
import { simulationBeforeInput, forkOriginOf } from '#shared/fork/run.ts'
import type { InputIndex } from '#shared/fork/change.ts'
import { inputsOf } from '#shared/recording/format.ts'
import { formatLogicalTimestamp } from '#shared/sim/model/fields.ts'
import type { RecordedAction } from '#shared/sim/model/inputs.ts'
import type { ActionSpec, Mission } from '#shared/sim/model/mission.ts'
import type { Json, Self, MissionTypes } from '#shared/sim/model/types.ts'
import { texts } from '#text/replay'
import type { StudentFilledField } from '../student/missing-fields.ts'
import { formatValueWithUnit } from '../student/sliders.ts'
import type { ReplayRound } from '../replay/replay.ts'

type Spec = ActionSpec<MissionTypes, MissionTypes['action']>
export type FieldValues = { readonly [name: string]: Json }

/** An action with fields that the user must still fill in, such as a timeout or the peer to suspect. */
export interface OpenAction {
  action: RecordedAction
  label: string
  openFields: readonly StudentFilledField[]
  /** The form's initial values. */
  values: FieldValues
  /** Whether this is the action that the student performed. */
  isRecorded: boolean
}

/** Wraps a partial action. Its missing fields are left for the user to fill in. */
export function createOpenAction(spec: Spec, self: Self, action: RecordedAction): OpenAction {
  const openFields = editableFields(spec).filter(({ name }) => action[name] === undefined)
  const currentValues = spec.currentValues?.(self, null) ?? {}
  return {
    action,
    label: spec.label(self),
    openFields,
    values: Object.fromEntries(
      openFields.map(({ name, field }) => [name, currentValues[name] ?? defaultFieldValue(field, self)]),
    ),
    isRecorded: false,
  }
}

/** Wraps a recorded action so that the values the student entered can be edited. Returns null for an unknown action. */
export function reopenAction(mission: Mission, self: Self, action: RecordedAction): OpenAction | null {
  const spec = Object.hasOwn(mission.protocol.actions, action.kind)
    ? (mission.protocol.actions as { readonly [kind: string]: Spec })[action.kind]
    : undefined
  if (spec === undefined) return null
  const openFields = editableFields(spec).filter(({ name }) => action[name] !== undefined)
  return {
    action,
    label: spec.label(self),
    openFields,
    values: Object.fromEntries(openFields.map(({ name }) => [name, action[name] as Json])),
    isRecorded: true,
  }
}

/** Returns the fields that a form can edit, which excludes the message or request being answered. */
function editableFields({ fields }: Spec): StudentFilledField[] {
  return Object.entries(fields).flatMap(([name, field]): StudentFilledField[] =>
    field.type === 'message' || field.type === 'request' || field.type === 'durable' ? [] : [{ name, field }],
  )
}

function defaultFieldValue(field: StudentFilledField['field'], self: Self): Json {
  switch (field.type) {
    case 'integer':
      return field.defaultValue
    case 'choice':
      return field.options[0] ?? ''
    case 'peer':
      return self.peers[0] ?? ''
    case 'stamp':
      return Array.from({ length: self.peers.length + 2 }, () => 0)
  }
}

/** Describes an action with its values, e.g. `All timeouts (18 s)`. */
export function describeAction({ label, openFields }: OpenAction, values: FieldValues): string {
  const valueTexts = openFields.flatMap(({ name, field }) =>
    values[name] === undefined ? [] : [formatActionValue(field, values[name])],
  )
  return valueTexts.length === 0 ? label : `${label} (${valueTexts.join(', ')})`
}

function formatActionValue(field: StudentFilledField['field'], value: Json): string {
  switch (field.type) {
    case 'integer':
      return formatValueWithUnit(Number(value), field.unit)
    case 'choice':
      return field.names?.[String(value)] ?? String(value)
    case 'peer':
      return String(value)
    case 'stamp':
      return formatLogicalTimestamp(value as number[])
  }
}

/**
 * Returns a function that checks a replacement for a recorded action, and gives the refusal that the student would have
 * seen, or null. The cluster is simulated up to that input only once.
 */
export function createActionValidator(
  round: ReplayRound,
  inputNo: InputIndex,
): (action: RecordedAction) => string | null {
  const input = inputsOf(round.replayed.recording)[inputNo]
  if (input?.kind !== 'act') return () => null
  const stateAtInput = simulationBeforeInput(forkOriginOf(round.mission, round.replayed, input.atMs), inputNo)
  return action => {
    if (JSON.stringify(action) === JSON.stringify(input.action)) return texts.compose.asDone
    const reason = stateAtInput.refusalOf(input.seat, action)
    return reason === null ? null : describeRefusal(reason, round.mission)
  }
}
