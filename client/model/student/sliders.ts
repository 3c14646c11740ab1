import { signal } from '@preact/signals'
import type { ReadonlySignal } from '@preact/signals'
import type { Field } from '#shared/sim/model/fields.ts'
import type { ActionSpec, Mission } from '#shared/sim/model/scenario.ts'
import type { NodeId, Self, MissionTypes } from '#shared/sim/model/types.ts'
import type { MetricsUpdate } from '#shared/wire/messages.ts'
import { texts } from '../../texts/play.ts'
import type { Action, Hands, Dial } from './desk.ts'
import { formatSecondsWithUnit } from '#shared/i18n/format.ts'

/** A value is sent once its slider has not moved for this long. */
export const REST_MS = 300
/** The same limit as for buttons. */
const DIALS_MAX = 6

type Spec = ActionSpec<MissionTypes, MissionTypes['action']>
type Integer = Extract<Field, { type: 'integer' }>
const isNumber = (entry: [string, Field]): entry is [string, Integer] => entry[1].type === 'integer'

/** Returns whether an action only sets numeric parameters and can report their current values. */
const setsNumbers = (spec: Spec): boolean =>
  spec.currentValues !== undefined &&
  Object.values(spec.fields).some(({ type }) => type === 'integer') &&
  Object.values(spec.fields).every(({ type }) => type === 'integer' || type === 'peer')
const asksPeer = ({ fields }: Spec): string | null =>
  Object.keys(fields).find(name => fields[name]?.type === 'peer') ?? null
const settersOf = (mission: Mission): [string, Spec][] =>
  Object.entries<Spec>(mission.actions).filter(([, spec]) => setsNumbers(spec))

/** Returns what a mission lets students tune: nothing, parameters of the node, or also per-peer parameters. */
export function settable(mission: Mission): 'nothing' | 'numbers' | 'peers too' {
  const setters = settersOf(mission)
  return setters.length === 0
    ? 'nothing'
    : setters.some(([, spec]) => asksPeer(spec) !== null)
      ? 'peers too'
      : 'numbers'
}

/** Returns the highest value of a field that the action does not refuse, with the other fields unchanged. */
function maxAllowedValue(spec: Spec, self: Self, action: Action, name: string, { min, max, step }: Integer): number {
  let value = max
  while (value > min && (spec.refusal?.(self, { ...action, [name]: value }) ?? null) !== null) value -= step
  return value
}

/**
 * Returns the node's sliders. They do not depend on what the node is doing, which changes too fast at L3, but only on
 * its assigned role. Per-peer sliders appear once `target` is selected.
 */
export function dialsOf(mission: Mission, self: Self, target: NodeId | null): Dial[] {
  return settersOf(mission)
    .filter(([, { role = self.role }]) => role === self.role)
    .flatMap(([kind, spec]): Dial[] => {
      const peer = asksPeer(spec)
      const picked = target !== null && self.peers.includes(target) ? target : null
      if (peer !== null && picked === null) return []
      const numbers = Object.entries(spec.fields).filter(isNumber)
      const now = spec.currentValues?.(self, picked) ?? {}
      const values = Object.fromEntries(numbers.map(([name, field]) => [name, now[name] ?? field.defaultValue]))
      const action: Action = { kind, ...values, ...(peer === null || picked === null ? {} : { [peer]: picked }) }
      const group = peer === null ? kind : `${kind} ${picked}`
      const handBack = (spec.resetToAuto?.(self, picked) ?? null) as readonly Action[] | null
      return numbers.map(([name, field]) => ({
        id: `${group} ${name}`,
        group,
        name,
        label: numbers.length === 1 ? spec.label(self) : field.label,
        note:
          peer === null
            ? ((typeof spec.price === 'object' ? spec.price[name] : spec.price) ?? null)
            : (spec.consequence?.(self, null, picked) ?? null),
        min: field.min,
        max: maxAllowedValue(spec, self, action, name, field),
        step: field.step,
        unit: field.unit,
        now: values[name] ?? field.defaultValue,
        action,
        handBack,
      }))
    })
    .slice(0, DIALS_MAX)
}

export const valueText = (value: number, unit: string): string =>
  unit === 'ms' ? formatSecondsWithUnit(value) : unit === '' ? String(value) : `${value} ${unit}`

/** The input state of the sliders. */
export interface Dials {
  /** Returns the position to show: the student's value until the node applies it, then the node's. */
  at(dial: Dial): number
  state(dial: Dial): 'still' | 'moving' | 'sending' | 'under way'
  move(dial: Dial, value: number): void
  /** Returns control of the value to its rule. */
  handBack(dial: Dial): void
  /** The metrics when a value was last sent, for comparison with the current ones. */
  readonly before: ReadonlySignal<MetricsUpdate['values'] | null>
}

export interface DialTools {
  hands: Pick<Hands, 'set' | 'sending' | 'underWay' | 'waiting'>
  live(): boolean
  warn(text: string): void
  metrics(): MetricsUpdate['values'] | null
}

/** Creates the controller. Values are debounced, and those of one action are sent together. */
export function makeDials({ hands, live, warn, metrics }: DialTools): Dials {
  const held = signal<{ readonly [group: string]: { readonly [name: string]: number } }>({})
  const before = signal<MetricsUpdate['values'] | null>(null)
  const resting = new Map<string, ReturnType<typeof setTimeout>>()

  const isUnderWay = (group: string): boolean => hands.sending.value.has(group) || hands.underWay.value.has(group)
  const heldOf = (group: string): { readonly [name: string]: number } => {
    const values = held.value[group] ?? {}
    return resting.has(group) || isUnderWay(group) ? values : {}
  }

  /** Returns a slider's action that is still queued at the node. After a reload, only the server knows its values. */
  const pendingOf = (action: Action): Action | undefined =>
    hands
      .waiting()
      .findLast(one =>
        Object.entries(action).every(([name, value]) => typeof value === 'number' || one[name] === value),
      )

  const send = (group: string, action: Action): void => {
    const values = heldOf(group)
    resting.delete(group)
    before.value = metrics()
    hands.set(group, { ...action, ...pendingOf(action), ...values })
    // Trigger a re-render, so that the slider snaps back if nothing was sent.
    held.value = { ...held.value, [group]: values }
  }

  return {
    before,
    at: dial => heldOf(dial.group)[dial.name] ?? Number(pendingOf(dial.action)?.[dial.name] ?? dial.now),
    state({ group, name }) {
      if (heldOf(group)[name] === undefined) return 'still'
      return resting.has(group) ? 'moving' : hands.sending.value.has(group) ? 'sending' : 'under way'
    },
    move({ group, name, action }, value) {
      if (!live()) return warn(texts.goneShort)
      const values = { ...heldOf(group), [name]: value }
      clearTimeout(resting.get(group))
      resting.set(
        group,
        setTimeout(() => send(group, action), REST_MS),
      )
      held.value = { ...held.value, [group]: values }
    },
    handBack({ group, handBack }) {
      before.value = metrics()
      for (const action of handBack ?? []) hands.set(`${group} back`, action)
    },
  }
}
