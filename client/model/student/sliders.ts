import { signal } from '@preact/signals'
import type { ReadonlySignal } from '@preact/signals'
import type { Field } from '#shared/sim/model/fields.ts'
import type { ActionSpec, Mission } from '#shared/sim/model/mission.ts'
import type { NodeId, Self, MissionTypes } from '#shared/sim/model/types.ts'
import type { MetricsUpdate } from '#shared/analysis/recent-metrics.ts'
import { texts as common } from '#text/common'
import { texts } from '#text/play'
import type { PartialAction } from '#shared/sim/model/view/board.ts'
import type { ActionQueue } from './action-queue.ts'

/** A value is sent once its slider has not moved for this long. */
export const SLIDER_DEBOUNCE_MS = 300
/** Most sliders on screen at once. */
const SLIDERS_MAX = 6

/** A numeric parameter of the node, shown as a slider. */
export interface Slider {
  /** Composed of the action, its target peer and the field name. */
  id: string
  /** Sliders of the same action are sent together. */
  group: string
  name: string
  label: string
  note: string | null
  min: number
  /** The highest value that the action does not refuse. */
  max: number
  step: number
  unit: string
  value: number
  /** The action that sets it, with the current values of all its fields. */
  action: PartialAction
  /**
   * Actions that return control to the rule that also sets this value. Empty while the rule has control; null if there
   * is no such rule.
   */
  restoreActions: readonly PartialAction[] | null
}

type Spec = ActionSpec<MissionTypes, MissionTypes['action']>
type Integer = Extract<Field, { type: 'integer' }>
const isNumber = (entry: [string, Field]): entry is [string, Integer] => entry[1].type === 'integer'

/** Returns whether an action only sets numeric parameters and can report their current values. */
const setsNumbers = (spec: Spec): boolean =>
  spec.currentValues !== undefined &&
  Object.values(spec.fields).some(({ type }) => type === 'integer') &&
  Object.values(spec.fields).every(({ type }) => type === 'integer' || type === 'peer')
const peerFieldName = ({ fields }: Spec): string | null =>
  Object.keys(fields).find(name => fields[name]?.type === 'peer') ?? null
const tradeoffOf = ({ tradeoff }: Spec, field: string): string | null =>
  (typeof tradeoff === 'object' ? tradeoff[field] : tradeoff) ?? null
const settersOf = (mission: Mission): [string, Spec][] =>
  Object.entries<Spec>(mission.protocol.actions).filter(([, spec]) => setsNumbers(spec))

/** Returns what a mission lets students tune: nothing, parameters of the node, or also per-peer parameters. */
export function tunableScope(mission: Mission): 'nothing' | 'numbers' | 'peers too' {
  const setters = settersOf(mission)
  return setters.length === 0
    ? 'nothing'
    : setters.some(([, spec]) => peerFieldName(spec) !== null)
      ? 'peers too'
      : 'numbers'
}

/** Returns the highest value of a field that the action does not refuse, with the other fields unchanged. */
function maxAllowedValue(
  spec: Spec,
  self: Self,
  action: PartialAction,
  name: string,
  { min, max, step }: Integer,
): number {
  let value = max
  while (value > min && (spec.refusal?.(self, { ...action, [name]: value }) ?? null) !== null) value -= step
  return value
}

/**
 * Returns the node's sliders. They do not depend on what the node is doing, which changes too fast at help level L3,
 * but only on its assigned role. Per-peer sliders appear once `target` is selected.
 */
export function buildSliders(mission: Mission, self: Self, target: NodeId | null): Slider[] {
  return settersOf(mission)
    .filter(([, { role = self.role }]) => role === self.role)
    .flatMap(([kind, spec]): Slider[] => {
      const peerField = peerFieldName(spec)
      const selectedPeer = target !== null && self.peers.includes(target) ? target : null
      if (peerField !== null && selectedPeer === null) return []
      const numbers = Object.entries(spec.fields).filter(isNumber)
      const currentValues = spec.currentValues?.(self, selectedPeer) ?? {}
      const values = Object.fromEntries(
        numbers.map(([name, field]) => [name, currentValues[name] ?? field.defaultValue]),
      )
      const action: PartialAction = {
        kind,
        ...values,
        ...(peerField === null || selectedPeer === null ? {} : { [peerField]: selectedPeer }),
      }
      const group = peerField === null ? kind : `${kind} ${selectedPeer}`
      const restoreActions = (spec.resetToAuto?.(self, selectedPeer) ?? null) as readonly PartialAction[] | null
      return numbers.map(([name, field]) => ({
        id: `${group} ${name}`,
        group,
        name,
        label: numbers.length === 1 ? spec.label(self) : field.label,
        note:
          peerField === null || selectedPeer === null ? tradeoffOf(spec, name) : texts.forPeer({ peer: selectedPeer }),
        min: field.min,
        max: maxAllowedValue(spec, self, action, name, field),
        step: field.step,
        unit: field.unit,
        value: values[name] ?? field.defaultValue,
        action,
        restoreActions,
      }))
    })
    .slice(0, SLIDERS_MAX)
}

export const formatValueWithUnit = (value: number, unit: string): string =>
  unit === 'ms' ? common.seconds.short({ ms: value }) : unit === '' ? String(value) : `${value} ${unit}`

/** The input state of the sliders. */
export interface SliderController {
  /** Returns the position to show: the student's value until the node applies it, then the node's. */
  valueOf(slider: Slider): number
  state(slider: Slider): 'still' | 'moving' | 'sending' | 'under way'
  move(slider: Slider, value: number): void
  /** Sends the values of the sliders that have just moved, without waiting for them to settle. */
  flush(): void
  /** Returns control of the value to the protocol rule that sets it automatically. */
  restoreRule(slider: Slider): void
  /** The metrics when a value was last sent, for comparison with the current ones. */
  readonly metricsBeforeChange: ReadonlySignal<MetricsUpdate['recent'] | null>
}

export interface SliderDependencies {
  actions: Pick<ActionQueue, 'perform' | 'sending' | 'queued' | 'queuedActions'>
  isLive(): boolean
  warn(text: string): void
  metrics(): MetricsUpdate['recent'] | null
}

/** Creates the controller. Values are debounced, and those of one action are sent together. */
export function createSliderController({ actions, isLive, warn, metrics }: SliderDependencies): SliderController {
  const localValues = signal<{ readonly [group: string]: { readonly [name: string]: number } }>({})
  const metricsBeforeChange = signal<MetricsUpdate['recent'] | null>(null)
  const debounceTimers = new Map<string, { timer: ReturnType<typeof setTimeout>; action: PartialAction }>()

  const isPending = (group: string): boolean => actions.sending.value.has(group) || actions.queued.value.has(group)
  const localValuesOf = (group: string): { readonly [name: string]: number } => {
    const values = localValues.value[group] ?? {}
    return debounceTimers.has(group) || isPending(group) ? values : {}
  }

  /** Returns a slider's action that is still queued at the node. After a reload, only the server knows its values. */
  const pendingOf = (action: PartialAction): PartialAction | undefined =>
    actions
      .queuedActions()
      .findLast(queuedAction =>
        Object.entries(action).every(([name, value]) => typeof value === 'number' || queuedAction[name] === value),
      )

  const send = (group: string, action: PartialAction): void => {
    const values = localValuesOf(group)
    clearTimeout(debounceTimers.get(group)?.timer)
    debounceTimers.delete(group)
    metricsBeforeChange.value = metrics()
    actions.perform(group, { ...action, ...pendingOf(action), ...values })
    // Trigger a re-render, so that the slider snaps back if nothing was sent.
    localValues.value = { ...localValues.value, [group]: values }
  }

  return {
    metricsBeforeChange,
    valueOf: slider =>
      localValuesOf(slider.group)[slider.name] ?? Number(pendingOf(slider.action)?.[slider.name] ?? slider.value),
    state({ group, name }) {
      if (localValuesOf(group)[name] === undefined) return 'still'
      return debounceTimers.has(group) ? 'moving' : actions.sending.value.has(group) ? 'sending' : 'under way'
    },
    move({ group, name, action }, value) {
      if (!isLive()) return warn(texts.goneShort)
      const values = { ...localValuesOf(group), [name]: value }
      clearTimeout(debounceTimers.get(group)?.timer)
      debounceTimers.set(group, { timer: setTimeout(() => send(group, action), SLIDER_DEBOUNCE_MS), action })
      localValues.value = { ...localValues.value, [group]: values }
    },
    flush() {
      for (const [group, { action }] of debounceTimers) send(group, action)
    },
    restoreRule({ group, restoreActions }) {
      metricsBeforeChange.value = metrics()
      for (const action of restoreActions ?? []) actions.perform(`${group} back`, action)
    },
  }
}
